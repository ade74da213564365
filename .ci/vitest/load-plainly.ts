import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { Plugin } from 'vitest/config';
import { PlainModules } from './plain-modules.ts';

/**
 * Gives tests what they import as plain modules. vitest would send each to every process and rewrite it so that it can be mocked,
 * which makes it slow to load and to run. Builds dist/ if it is old, as soon as a test imports what reads it.
 */
export function loadPlainly(root: string): Plugin {
  const modules = new PlainModules(root);
  /** Whoever needs a file of dist/ asks this one for its path. */
  const reader = modules.findModule(join(root, 'grader/bundle/built-file.ts'))!;
  const needsBuild = new Map<string, boolean>();
  let updated: Promise<void> | undefined;
  let built: Promise<unknown> | undefined;
  return {
    name: 'load plainly',
    enforce: 'pre',
    watchChange() {
      updated = built = undefined;
      needsBuild.clear();
    },
    async resolveId(name, importer, options) {
      const source = await this.resolve(name, importer, { ...options, skipSelf: true });
      const module = source && modules.findModule(source.id);
      if (!module) return source;
      updated ??= modules.update();
      await updated;
      if (!needsBuild.has(module)) needsBuild.set(module, modules.reaches(module, reader));
      if (needsBuild.get(module)) {
        built ??= promisify(execFile)(process.execPath, ['.ci/build-when-old.mjs'], { cwd: root });
        await built;
      }
      return importer && isPlainTest(importer) ? module : source;
    },
  };
}

/** A test that mocks or resets modules needs those of vitest. So does one that computes a path to import, or it would get two kits. */
function isPlainTest(path: string): boolean {
  if (!/\.test\.tsx?$/.test(path)) return false;
  return !/\bvi\.(mock|doMock|resetModules)\(|\bimport\([^'`\s]/.test(readFileSync(path, 'utf8'));
}
