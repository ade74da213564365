import { type BuildOptions, buildSync } from 'esbuild';
import { browserShimsPlugin } from './browser-shims.ts';
import { gradingPlugin, workerPlugin } from './grading/build.ts';

const shared = {
  bundle: true,
  target: 'es2022',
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
    'course/kit': './libraries/kit/index.ts',
    '@vitest/utils/diff': './grader/engine/thread/expect/no-diff.ts',
    '@vitest/utils/error': './grader/engine/thread/expect/no-diff.ts',
    chokidar: './web/node/chokidar.ts',
    execa: './web/node/absent.cjs',
  },
} satisfies BuildOptions;

/** Returns the build options for a page's script and stylesheet. */
export function pageBundle(name: string, ...files: readonly string[]): BuildOptions {
  return {
    ...shared,
    entryPoints: files.map((file) => ({ in: file, out: name })),
    format: 'esm',
    minifyIdentifiers: true,
    keepNames: true,
    plugins: [gradingPlugin(), browserShimsPlugin],
  };
}

/**
 * Returns the build options for a reading page. These need no Node globals, and `Buffer` would make
 * up most of the bundle.
 */
function readingBundle(name: string, script: string): BuildOptions {
  return { ...pageBundle(name, script, 'web/reading/reading.css'), inject: [], keepNames: false };
}

function workerBundle(name: string, script: string): BuildOptions {
  return {
    ...shared,
    entryPoints: { [name]: script },
    format: 'iife',
    // The shims come first, so that the grader's lazy imports stay out of a worker.
    plugins: [workerPlugin, browserShimsPlugin, gradingPlugin()],
  };
}

/** Lists all of the site's bundles. */
export function listBundles(): BuildOptions[] {
  return [
    pageBundle('front', 'web/front/main.ts', 'web/front/front.css'),
    { ...workerBundle('playground', 'web/front/playground/main.ts'), minifyIdentifiers: true },
    pageBundle('workbench', 'web/workbench/main.ts', 'web/workbench/workbench.css'),
    readingBundle('reading', 'web/reading/main.ts'),
    readingBundle('search', 'web/reading/search/main.ts'),
    { ...workerBundle('simulation', 'web/simulation/worker/main.ts'), minifyIdentifiers: true },
    workerBundle('worker', 'web/worker/main.ts'),
    // The TypeScript compiler must not see the Node shims, or it would think that it's running in
    // Node.
    { entryPoints: { types: 'web/types/main.ts' }, bundle: true, minify: true, target: 'es2022' },
  ];
}

/** Bundles the script that redirects to the visitor's language. It's inlined in every page. */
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
