// esbuild makes a chunk for each combination of lazily loaded modules that share some code. What
// the everyday commands need would end up in over a hundred tiny files, and Node takes longer to find
// and link them than to run them. This plugin gives all lazily loaded modules the same dependencies,
// so that this code stays in a few chunks.
import { relative, resolve } from 'node:path';

/**
 * Each of these gets one chunk, with whatever it imports that the earlier ones don't. Loading one
 * also loads the earlier ones, and loading any other module lazily loads them all.
 */
const startupModules = [
  'bin/run.ts',
  'bin/commands/list.ts',
  'bin/commands/grade.ts',
  'grader/engine/grader.ts',
];

/** @type {import('esbuild').Plugin} */
export const mergeStartupChunks = {
  name: 'merge startup chunks',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^\..*\.tsx?$/ }, ({ kind, path, resolveDir }) => {
      if (kind !== 'dynamic-import') return null;
      // The path goes into the chunk's hash, which must not depend on where the clone is.
      const file = relative('.', resolve(resolveDir, path)).replaceAll('\\', '/');
      return { namespace: 'lazy', path: file };
    });
    onLoad({ filter: /./, namespace: 'lazy' }, ({ path }) => {
      const index = startupModules.indexOf(path);
      const earlier = index < 0 ? startupModules : startupModules.slice(0, index);
      const dependencies = earlier.map((module) => `export {} from './${module}';`);
      return { contents: `${dependencies.join('')}export * from './${path}';`, resolveDir: '.' };
    });
  },
};
