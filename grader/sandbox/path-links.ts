import { lstatSync, readlinkSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';

/** A symlink and its unresolved target. */
export interface PathLink {
  readonly link: string;
  readonly to: string;
}

/**
 * Returns the symlinks that are followed while resolving a path, starting with those of its parent
 * directories. Components that don't exist are ignored.
 */
export function listPathLinks(path: string): PathLink[] {
  const links: PathLink[] = [];
  let remaining = path.split('/').filter(Boolean);
  let current = '/';
  while (remaining.length > 0 && links.length < maxLinks) {
    const next = join(current, remaining[0]!);
    remaining = remaining.slice(1);
    const to = readLink(next);
    if (to === null) current = next;
    else {
      links.push({ link: next, to });
      remaining = [...resolve(dirname(next), to).split('/').filter(Boolean), ...remaining];
      current = '/';
    }
  }
  return links;
}

/** The kernel's limit. */
const maxLinks = 40;

function readLink(path: string): string | null {
  return lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() ? readlinkSync(path) : null;
}
