import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { courseRoot } from '../course-root.ts';

/**
 * Returns the absolute path of a file or directory in dist/. In tests, importing this module also
 * ensures a fresh build.
 */
export function builtFile(...path: readonly string[]): string {
  return join(courseRoot, 'dist', ...path);
}

/**
 * Reads a gzipped JSON file that the build wrote. `path` is relative to the course root. Returns
 * undefined if it doesn't exist.
 */
export function readBuilt<T>(path: string): T | undefined {
  const file = join(courseRoot, path);
  return existsSync(file)
    ? (JSON.parse(gunzipSync(readFileSync(file)).toString()) as T)
    : undefined;
}

/**
 * Writes build output as gzipped JSON, which saves 4 MB per course. `path` is relative to `root`.
 */
export function writeBuilt(path: string, built: object, root = courseRoot): void {
  const file = join(root, path);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, gzipSync(JSON.stringify(built)));
}
