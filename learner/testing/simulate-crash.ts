import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';

/** The fs calls that modify the disk. `writeFile` is covered by `open` and `write`. */
const mutatingCalls = [
  'open',
  'write',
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
