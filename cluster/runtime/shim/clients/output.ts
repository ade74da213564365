import { once } from 'node:events';
import { openSync, writeFileSync } from 'node:fs';

/** Where a download goes. */
export type Output = (bytes: Buffer | string) => Promise<unknown>;

/** Opens a file, or the standard output for `-`. With the flag `wx`, a file that exists is an error. */
export function openOutput(path: string, flag: 'w' | 'wx' = 'w'): Output {
  // In a container the standard streams can be sockets, which cannot be opened by their paths.
  const { stdout, stderr } = process;
  const stream = path === '-' || path === '/dev/stdout' ? stdout : path === '/dev/stderr' && stderr;
  if (stream) return async (bytes) => stream.write(bytes) || once(stream, 'drain');
  const file = openSync(path, flag);
  return async (bytes) => writeFileSync(file, bytes);
}
