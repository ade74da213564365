import { type BuildOptions, buildSync } from 'esbuild';
import { gradingPlugin, workerPlugin } from './grading/build.ts';
import { standIns } from './stand-ins.ts';

const shared = {
  bundle: true,
  target: 'es2022',
  jsx: 'automatic',
  logLevel: 'error',
  legalComments: 'none',
  minifySyntax: true,
  minifyWhitespace: true,
  inject: ['web/node/globals.ts'],
  define: {
    'process.env.NODE_ENV': '"production"',
    'import.meta.url': '"file:///course/dist/course.js"',
    __filename: '"/course/dist/course.js"',
    global: 'globalThis',
  },
  alias: {
    'course/kit': './exercises/kit/index.ts',
    '@vitest/utils/diff': './grader/engine/thread/expect/no-diff.ts',
    '@vitest/utils/error': './grader/engine/thread/expect/no-diff.ts',
    chokidar: './web/node/chokidar.ts',
    execa: './web/node/absent.cjs',
    'react-devtools-core': './bin/tui/no-devtools.ts',
    'signal-exit': './web/node/signal-exit.cjs',
    'write-file-atomic': './web/node/write-file-atomic.ts',
    ws: './web/node/absent.cjs',
  },
} satisfies BuildOptions;

/** A script with its style sheet. */
function forPage(name: string, script: string, style: string): BuildOptions {
  return {
    ...shared,
    entryPoints: [script, style].map((file) => ({ in: file, out: name })),
    format: 'esm',
    minifyIdentifiers: true,
    keepNames: true,
    plugins: [gradingPlugin(), standIns],
  };
}

/** It needs nothing of Node, and `Buffer` would be most of its size. */
function forReading(name: string, script: string): BuildOptions {
  return { ...forPage(name, script, 'web/reading/reading.css'), inject: [], keepNames: false };
}

function forWorker(name: string, script: string): BuildOptions {
  return {
    ...shared,
    entryPoints: { [name]: script },
    format: 'iife',
    plugins: [workerPlugin, gradingPlugin(), standIns],
  };
}

/** All programs of the site. A test can put another program into the workbench. */
export function listBundles(workbench = 'web/workbench/main.ts'): BuildOptions[] {
  return [
    forPage('front', 'web/front/main.ts', 'web/front/front.css'),
    { ...forWorker('playground', 'web/front/playground/main.ts'), minifyIdentifiers: true },
    forPage('workbench', workbench, 'web/workbench/workbench.css'),
    forReading('reading', 'web/reading/main.ts'),
    forReading('search', 'web/reading/search/main.ts'),
    forWorker('worker', 'web/worker/main.ts'),
    // The compiler must not see the stand-ins, or it would take the worker for Node.
    { entryPoints: { types: 'web/types/main.ts' }, bundle: true, minify: true, target: 'es2022' },
  ];
}

/** The script that follows the visitor's language. It stands in the pages themselves. */
export function bundleLanguageScript(): string {
  const entryPoints = ['web/frame/language/main.ts'];
  const built = buildSync({
    entryPoints,
    bundle: true,
    minify: true,
    target: 'es2020',
    write: false,
  });
  return built.outputFiles[0]!.text;
}
