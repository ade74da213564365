import { existsSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { resolve } from 'node:path';
import type { Plugin } from 'esbuild';

/** Files of the course that need a computer, and what takes their place. */
const files: Readonly<Record<string, string>> = {
  'learner/disk/lock.ts': 'web/node/lock.ts',
  'bin/tui/terminal/terminal-watchdog.ts': 'web/node/last-will.ts',
  'cluster/goals/engine/load-rules.ts': 'web/node/absent.cjs',
  'cluster/supervisor/core-code.ts': 'web/scenes/core-code.ts',
  'cluster/supervisor/core-process.ts': 'web/scenes/core-process.ts',
  'grader/hosting.ts': 'web/scenes/hosting.ts',
  'platform/windows/retry-rename.ts': 'web/node/absent.cjs',
};

/** Modules of Node for which a package stands in. For any other it is the file of that name in web/node/. */
const packages: Readonly<Record<string, string>> = {
  buffer: 'buffer/index.js',
  events: 'events/events.js',
  path: 'path-browserify/index.js',
};

/** The dynamic imports in these files need child processes, so the site leaves them out. */
const doors = ['grader/lazy.ts', 'classroom/lazy.ts', 'cluster/index.ts'].map((door) =>
  resolve(door),
);

const replaced = new Map(Object.entries(files).map(([file, by]) => [resolve(file), resolve(by)]));

/** Replaces what is below the course: Node's modules, and the few files that need a computer. */
export const standIns: Plugin = {
  name: 'stand-ins',
  setup({ onResolve }) {
    onResolve({ filter: /./ }, ({ path, kind, importer, resolveDir }) => {
      if (kind === 'dynamic-import' && doors.includes(importer)) return { external: true };
      const standIn = isBuiltin(path)
        ? findModule(path.replace('node:', ''))
        : replaced.get(resolve(resolveDir, path));
      return standIn ? { path: standIn, sideEffects: false } : undefined;
    });
  },
};

function findModule(name: string): string {
  if (packages[name]) return resolve('node_modules', packages[name]);
  const own = [`${name}.ts`, `${name}.cjs`].map((file) => resolve('web/node', file));
  return own.find((file) => existsSync(file)) ?? resolve('web/node/absent.cjs');
}
