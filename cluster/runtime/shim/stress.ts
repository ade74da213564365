import { Worker } from 'node:worker_threads';
import { parseStressOptions, type StressOptions } from './stress-options.ts';

// Memory is allocated in small steps, so that exceeding a limit is noticed before the host suffers.
const stepBytes = 8 * 1024 * 1024;
const stepMs = 20;

const held: Buffer[] = [];

/**
 * Consumes CPU and memory, for tutorials about limits. Accepts the flags of `polinux/stress` and
 * `vish/stress`.
 */
export function runStress(args: readonly string[]): void {
  process.once('SIGTERM', () => process.exit(0));
  const { processors, bytes, seconds } = parseOrExit(args);
  console.log(`stress: info: ${processors} cpu, ${bytes} bytes`);
  for (let i = 0; i < processors; i++) new Worker('for (;;) {}', { eval: true });
  allocateMemory(bytes);
  // A longer delay would overflow, and the timer would fire at once.
  if (seconds > 0) setTimeout(() => process.exit(0), Math.min(seconds * 1000, 2 ** 31 - 1));
  setInterval(() => {}, 2 ** 30);
}

function parseOrExit(args: readonly string[]): StressOptions {
  try {
    return parseStressOptions(args);
  } catch (error) {
    console.error(`stress: FAIL: ${(error as Error).message}`);
    process.exit(1);
  }
}

function allocateMemory(bytes: number): void {
  if (bytes <= 0) return;
  // Fill the buffer, because untouched memory doesn't count as used.
  held.push(Buffer.alloc(Math.min(bytes, stepBytes), 1));
  setTimeout(() => allocateMemory(bytes - stepBytes), stepMs);
}
