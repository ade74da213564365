import { once } from 'node:events';
import { openSync, writeFileSync } from 'node:fs';

/** Writes part of a download to its destination. */
export type Output = (bytes: Buffer | string) => Promise<unknown>;

/** Opens a file, or stdout for `-`. With the flag `wx`, an existing file is an error. */
export function openOutput(path: string, flag: 'w' | 'wx' = 'w'): Output {
  // In a container, the standard streams may be sockets, which can't be opened by path.
  const { stdout, stderr } = process;
  const stream = path === '-' || path === '/dev/stdout' ? stdout : path === '/dev/stderr' && stderr;
  if (stream) return async (bytes) => stream.write(bytes) || once(stream, 'drain');
  const file = openSync(path, flag);
  return async (bytes) => writeFileSync(file, bytes);
}
