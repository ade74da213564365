// Builds dist/: the command with its lazily loaded parts, the suite thread, the box's program, the answer keys, the kit's types.
import { cpSync, readFileSync, rmSync } from 'node:fs';
import { build } from 'esbuild';
import { findClusterParts } from './scripts/find-cluster-parts.mjs';
import { writeLicenses } from './scripts/licenses.mjs';

/** Yoga would ask fetch for its own bytes: that loads Node's HTTP client, a tenth of the wait for the first picture. Without it, it decodes them. */
const yogaWithoutFetch = {
  name: 'yoga without fetch',
  setup: ({ onLoad }) =>
    onLoad({ filter: /yoga-wasm-base64-esm\.js$/ }, ({ path }) => ({
      contents: `const fetch = undefined;\n${readFileSync(path, 'utf8')}`,
    })),
};

/** Many people set DEV=true for programs of their own. Ink would take it for a wish to develop with React's tools, which do not ship. */
const inkWithoutDev = {
  name: 'ink without DEV',
  setup: ({ onLoad }) =>
    onLoad({ filter: /ink[\\/]build[\\/]utils\.js$/ }, () => ({
      contents: 'export const isDev = () => false;',
    })),
};

/** What runs in a thread of its own in a box that lets debuggers in. The box can read no file but its own. */
const relayProgram = {
  name: 'relay program',
  setup: ({ onLoad }) => {
    onLoad({ filter: /boundary[\\/]debug[\\/]relay-program\.ts$/ }, async () => {
      const { outputFiles } = await build({
        ...shared,
        entryPoints: ['grader/boundary/debug/relay.ts'],
        format: 'cjs',
        write: false,
      });
      return { contents: `export const relayProgram = ${JSON.stringify(outputFiles[0].text)};` };
    });
  },
};

/** The box runs the text of the realm's program anew for each learner's file. */
const realmProgram = {
  name: 'realm program',
  setup: ({ onLoad }) => {
    onLoad({ filter: /boundary[\\/]realm[\\/]program\.ts$/ }, async () => {
      const { outputFiles } = await build({
        ...shared,
        entryPoints: ['grader/boundary/realm/main.ts'],
        alias: { ...shared.alias, 'node:crypto': './grader/boundary/realm/crypto.ts' },
        platform: 'neutral',
        format: 'iife',
        globalName: 'realm',
        write: false,
      });
      const program = outputFiles[0].text.replace(/^"use strict";/, '').trim();
      const text = `(()=>{"use strict";${program}return realm.serve})()`;
      return { contents: `export const realmProgram = ${JSON.stringify(text)};` };
    });
  },
};

const shared = {
  bundle: true,
  metafile: true,
  platform: 'node',
  target: 'node20',
  logLevel: 'warning',
  legalComments: 'none',
  minifySyntax: true,
  minifyWhitespace: true,
  alias: {
    'course/kit': './exercises/kit/index.ts',
    '@grpc/proto-loader': './cluster/servers/etcd/no-proto-loader.ts',
    '@vitest/utils/diff': './grader/engine/thread/expect/no-diff.ts',
    '@vitest/utils/error': './grader/engine/thread/expect/no-diff.ts',
    'react-devtools-core': './bin/tui/no-devtools.ts',
    'string-width': './text/lazy-string-width.ts',
  },
  define: { 'process.env.NODE_ENV': '"production"' },
};

findClusterParts('.');
rmSync('dist', { recursive: true, force: true });
const programs = await build({
  ...shared,
  entryPoints: {
    course: 'bin/course.ts',
    'suite-thread': 'grader/engine/thread/main.ts',
    'play-thread': 'grader/simulation/play-thread.ts',
    'cluster-program': 'cluster/daemon/main.ts',
    'lane-process': 'classroom/grading/lane-process.ts',
    'build-content': 'scripts/build-content.ts',
  },
  format: 'esm',
  splitting: true,
  outdir: 'dist',
  chunkNames: 'chunks/[name]-[hash]',
  external: [
    'esbuild',
    'libsql',
    '@dodona/dolos-lib',
    'typescript',
    '@stryker-mutator/instrumenter',
  ],
  jsx: 'automatic',
  // CommonJS dependencies inside the bundle call require for node's own modules and ask for __filename.
  banner: {
    js: "import{createRequire as __createRequire}from'node:module';const require=__createRequire(import.meta.url),__filename=import.meta.filename;",
  },
  plugins: [yogaWithoutFetch, inkWithoutDev],
});
const { buildContent } = await import('./dist/build-content.js');
const bundles = await Promise.all([
  build({
    ...shared,
    entryPoints: {
      box: 'grader/boundary/sandbox.ts',
      'debug-box': 'grader/boundary/debug/sandbox.ts',
    },
    plugins: [realmProgram, relayProgram],
    format: 'cjs',
    outdir: 'dist',
    outExtension: { '.js': '.cjs' },
  }),
  build({
    ...shared,
    entryPoints: { 'marking-page': 'classroom/marking/page/main.ts' },
    platform: 'browser',
    target: 'es2022',
    format: 'iife',
    outdir: 'dist',
  }),
  build({
    ...shared,
    entryPoints: { pod: 'cluster/runtime/shim/main.ts' },
    format: 'cjs',
    outdir: 'dist',
    outExtension: { '.js': '.cjs' },
  }),
]);
writeLicenses(
  [programs, ...bundles].map(({ metafile }) => metafile),
  'dist/THIRD-PARTY-LICENSES.txt',
);
// Released manuals tell teachers to copy these templates from their old path.
cpSync('classroom/pipelines', 'grader/classroom/pipelines', {
  recursive: true,
  filter: (path) => !path.endsWith('.test.ts'),
});
await buildContent();
rmSync('dist/build-content.js');
