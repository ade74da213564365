import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { courseRoot } from '../course-root.ts';

/** Returns a short hash of the content. Equal hashes can be treated as equal content. */
export function hashText(text: string | Buffer): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 16);
}

/** Hashes a source file. `path` is relative to the course root. */
export function hashSource(path: string): string {
  return hashText(readFileSync(join(courseRoot, path)));
}
