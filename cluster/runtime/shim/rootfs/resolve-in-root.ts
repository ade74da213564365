import { readlinkSync } from 'node:fs';
import { join, posix } from 'node:path';

/** Linux's own limit. */
const maxLinks = 40;

/**
 * Follows the symlinks in a path as a process whose root directory is `root` would. The result can
 * be joined to `root` without leading out of it. Parts that don't exist are kept as they are.
 */
export function resolveInRoot(root: string, path: string): string {
  const names = path.split('/');
  let current = '/';
  let links = 0;
  while (names.length > 0) {
    const next = posix.join(current, names.shift()!);
    const target = readLink(join(root, next));
    if (target === undefined) {
      current = next;
      continue;
    }
    if (++links > maxLinks) throw new Error(`${path}: too many levels of symbolic links`);
    if (target.startsWith('/')) current = '/';
    names.unshift(...target.split('/'));
  }
  return current;
}

function readLink(path: string): string | undefined {
  try {
    return readlinkSync(path);
  } catch {
    return undefined;
  }
}
