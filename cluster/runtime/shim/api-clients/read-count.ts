import type { ProgramIo } from './program-io.ts';

const maxCount = 100;

/** Reads a count from an environment variable, or exits. The upper limit bounds a program's load. */
export function readCount({ env }: ProgramIo, name: string, fallback: number): number {
  const value = env[name] ?? String(fallback);
  if (/^[1-9]\d*$/.test(value) && Number(value) <= maxCount) return Number(value);
  console.error(`${name} must be a whole number from 1 to ${maxCount}, but it's "${value}".`);
  process.exit(1);
}
