import { existsSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { resolve } from 'node:path';
import type { Plugin } from 'esbuild';

/** Course files that need a real operating system, mapped to their browser replacements. */
const fileReplacements: Readonly<Record<string, string>> = {
  'learner/disk/lock.ts': 'web/node/lock.ts',
  'cluster/goals/engine/load-rules.ts': 'web/node/absent.cjs',
  'cluster/runtime/image-store/requirements.ts': 'web/node/absent.cjs',
  'cluster/runtime/isolation/find-isolation.ts': 'web/node/absent.cjs',
  'cluster/supervisor/core-code.ts': 'web/scenes/core-code.ts',
  'cluster/supervisor/core-process.ts': 'web/scenes/core-process.ts',
  'grader/hosting.ts': 'web/scenes/hosting.ts',
  'platform/atomic-write.ts': 'web/node/atomic-write.ts',
  'platform/windows/retry-rename.ts': 'web/node/absent.cjs',
};

/**
 * Node modules that are replaced by an npm package. Any other is replaced by the file of the same
 * name in web/node/.
 */
const polyfillPackages: Readonly<Record<string, string>> = {
  buffer: 'buffer/index.js',
  events: 'events/events.js',
  path: 'path-browserify/index.js',
};

/** The dynamic imports in these files need child processes, so the site leaves them out. */
const lazyEntryPoints = ['grader/lazy.ts', 'classroom/lazy.ts', 'cluster/index.ts'].map((file) =>
  resolve(file),
);

const resolvedReplacements = new Map(
  Object.entries(fileReplacements).map(([file, replacement]) => [
    resolve(file),
    resolve(replacement),
  ]),
);

/**
 * An esbuild plugin that swaps Node's built-in modules, and the few course files that need an
 * operating system, for browser replacements.
 */
export const browserShimsPlugin: Plugin = {
  name: 'browser-shims',
  setup({ onResolve }) {
    onResolve({ filter: /./ }, ({ path, kind, importer, resolveDir }) => {
      if (kind === 'dynamic-import' && lazyEntryPoints.includes(importer))
        return { external: true };
      const shim = isBuiltin(path)
        ? findShim(path.replace('node:', ''))
        : resolvedReplacements.get(resolve(resolveDir, path));
      return shim ? { path: shim, sideEffects: false } : undefined;
    });
  },
};

function findShim(name: string): string {
  if (polyfillPackages[name]) return resolve('node_modules', polyfillPackages[name]);
  const candidates = [`${name}.ts`, `${name}.cjs`].map((file) => resolve('web/node', file));
  return candidates.find((file) => existsSync(file)) ?? resolve('web/node/absent.cjs');
}
