import { lstatSync, readFileSync } from 'node:fs';
import { encodePath } from '../file-name.ts';

const mostBytes = 1024 * 1024;

/** The text of an ordinary file that a learner may have made; null where there is none, or too much. Links are not followed. */
export function readSmallFile(path: string): string | null {
  try {
    const stat = lstatSync(encodePath(path));
    return stat.isFile() && stat.size < mostBytes ? readFileSync(encodePath(path), 'utf8') : null;
  } catch {
    return null;
  }
}
