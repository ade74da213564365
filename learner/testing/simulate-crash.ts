import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';

/** The fs calls that modify the disk. For a string, `writeFile` calls neither `open` nor `write`. */
const mutatingCalls = [
  'open',
  'write',
  'writeFile',
  'rename',
  'link',
  'symlink',
  'unlink',
  'rm',
  'mkdir',
  'copyFile',
  'cp',
];

/** A PID that no process has, because it's above the maximum on Linux and macOS. */
const deadPid = 0x7ffffffe;

/**
 * Runs `act` repeatedly from a fresh state, simulating a crash before its first disk write, then
 * before its second, and so on. With a larger `step`, it skips the writes in between. Returns the
 * number of writes, rounded up to a multiple of `step`.
 */
export function crashAtWrites<T>(
  step: number,
  prepare: () => T,
  act: (start: T) => unknown,
  check: (start: T) => void,
): number {
  for (let crashPoints = 0; ; crashPoints += step) {
    const start = prepare();
    const crashed = crashBeforeWrite(crashPoints + 1, () => act(start));
    check(start);
    if (!crashed) return crashPoints;
  }
}

/**
 * Runs `action` as if the process crashed just before its nth disk write. That call and all later
 * ones throw, so nothing gets cleaned up. Returns false if `action` finished with fewer writes.
 */
export function crashBeforeWrite(nth: number, action: () => unknown): boolean {
  const fsFunctions = fs as unknown as Record<string, (...args: unknown[]) => unknown>;
  const originals = mutatingCalls.map(
    (verb) => [`${verb}Sync`, fsFunctions[`${verb}Sync`]!] as const,
  );
  const { pid } = process;
  let count = 0;
  for (const [name, original] of originals)
    fsFunctions[name] = (...args) => {
      // If reads counted, an action that reads what earlier runs left behind would never finish.
      if (name === 'openSync' && (args[1] ?? 'r') === 'r') return original(...args);
      count += 1;
      if (count >= nth) throw new Error('dead');
      return original(...args);
    };
  syncBuiltinESMExports();
  Object.defineProperty(process, 'pid', { value: deadPid });
  try {
    action();
  } catch (error) {
    if (count < nth) throw error;
  } finally {
    for (const [name, original] of originals) fsFunctions[name] = original;
    syncBuiltinESMExports();
    Object.defineProperty(process, 'pid', { value: pid });
  }
  return count >= nth;
}
