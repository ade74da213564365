import { existsSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { courseRoot } from '../course-root.ts';
import type { Bundle } from './bundle-source.ts';
import { hashSource } from './hash.ts';

type Built = Pick<Bundle, 'inputs'>;

/**
 * Returns whether a bundle was built from this exact file, rather than from one with the same name
 * elsewhere.
 */
export function isBuiltFrom({ inputs }: Built, source: string): boolean {
  return relative(courseRoot, source).replaceAll(sep, '/') in inputs;
}

/** Returns whether all of a bundle's source files are unchanged since it was built. */
export function isUpToDate({ inputs }: Built): boolean {
  return Object.entries(inputs).every(
    ([path, hash]) => existsSync(join(courseRoot, path)) && hashSource(path) === hash,
  );
}
