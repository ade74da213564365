import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { courseRoot } from './course-root.ts';

/**
 * Loads one of the course's dependencies. Yarn Plug'n'Play replaces node_modules with `.pnp.cjs`,
 * which is only active in processes that Yarn starts. `npx course` in a workspace and the grader's
 * child processes have to set it up themselves.
 */
export function requirePackage(name: string): unknown {
  const require = createRequire(import.meta.url);
  const pnpFile = findPnpFile(courseRoot);
  if (pnpFile && !process.versions.pnp) require(pnpFile).setup();
  return require(name);
}

/**
 * Returns the path to `.pnp.cjs` if the course was installed with Yarn Plug'n'Play, or undefined
 * otherwise.
 */
export function findPnpFile(root: string): string | undefined {
  const end = root.lastIndexOf('/.yarn/');
  const pnpFile = join(root.slice(0, Math.max(0, end)), '.pnp.cjs');
  return end >= 0 && existsSync(pnpFile) ? pnpFile : undefined;
}
