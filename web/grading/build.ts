// What the site's build does for gradings and simulations. With it, `graderPort` and `simulatorPort` of bin/commands/launch/ work in the page.
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { gunzipSync } from 'node:zlib';
import type { Plugin } from 'esbuild';

/** The parts of grader/ that need processes or a compiler, and the files here that take their places. */
const standIns: Readonly<Record<string, string>> = {
  'grader/engine/suite-runner.ts': 'suite-runner.ts',
  'grader/engine/suite/suite-code.ts': 'suite-code.ts',
  'grader/engine/declared/declared-types.ts': 'declared-types.ts',
  'grader/engine/submission/type-stripper.ts': 'type-stripper.ts',
  'grader/simulation/simulator.ts': 'simulator.ts',
  'grader/type-check.ts': 'type-check.ts',
};

/** Swaps in the browser's versions of these files. It must come before the plugin that drops lazy imports. */
export function gradingPlugin(): Plugin {
  const paths = new Map([
    [resolve('grader/engine/grader.ts'), resolve('grader/engine/grader.ts')],
    ...Object.entries(standIns).map(
      ([file, by]) => [resolve(file), resolve('web/grading', by)] as const,
    ),
  ]);
  return {
    name: 'grading',
    setup({ onResolve }) {
      onResolve({ filter: /^\..*\.ts$/ }, ({ path, resolveDir }) => {
        const found = paths.get(resolve(resolveDir, path));
        return found ? { path: found, sideEffects: false } : undefined;
      });
    },
  };
}

/** For the worker's bundle: it reads no files, so it needs no disk. */
export const workerPlugin: Plugin = {
  name: 'worker',
  setup: ({ onResolve }) =>
    onResolve({ filter: /^node:fs$/ }, () => ({ path: resolve('web/node/absent.cjs') })),
};

/** Writes the suites, the simulations and the cluster's core that the page fetches among the assets. The worker is `worker.js` there. */
export function writeGradingFiles(assets: string): void {
  unpack('dist/answer-keys', '.suite.json.gz', join(assets, 'suites'));
  unpack('dist/simulations', '.json.gz', join(assets, 'simulations'));
  unpack('dist/cluster', '.json.gz', join(assets, 'cluster'));
}

function unpack(from: string, ending: string, to: string): void {
  const names = readdirSync(from, { recursive: true, encoding: 'utf8' });
  for (const name of names.filter((each) => each.endsWith(ending))) {
    const built = JSON.parse(gunzipSync(readFileSync(join(from, name))).toString()) as object;
    const path = join(to, name.replace(ending, '.json'));
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, JSON.stringify({ ...built, inputs: {} }));
  }
}
