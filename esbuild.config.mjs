// Builds dist/: the CLI and its lazily loaded chunks, the suite thread, the sandbox program, the
// answer keys and the kit's types.
import { readFileSync, rmSync } from 'node:fs';
import { build } from 'esbuild';
import { computeStamp, writeStamp } from './scripts/build-stamp.mjs';
import { bypassIndexes } from './scripts/bypass-indexes.mjs';
import { entryPoints } from './scripts/entry-points.mjs';
import { findClusterParts } from './scripts/find-cluster-parts.mjs';
import { writeLicenses } from './scripts/licenses.mjs';
import { mergeStartupChunks } from './scripts/merge-startup-chunks.mjs';

/**
 * Yoga fetches its own embedded WASM, which loads Node's HTTP client and costs a tenth of the time
 * to first frame. Without `fetch`, it decodes the bytes directly.
 */
const yogaWithoutFetch = {
  name: 'yoga without fetch',
  setup: ({ onLoad }) =>
    onLoad({ filter: /yoga-wasm-base64-esm\.js$/ }, ({ path }) => ({
      contents: `const fetch = undefined;\n${readFileSync(path, 'utf8')}`,
    })),
};

/**
 * Many users set DEV=true for their own programs. Ink would then try to load React DevTools, which
 * we don't ship.
 */
const inkWithoutDev = {
  name: 'ink without DEV',
  setup: ({ onLoad }) =>
    onLoad({ filter: /ink[\\/]build[\\/](ink|reconciler)\.js$/ }, ({ path }) => ({
      contents: readFileSync(path, 'utf8').replaceAll("process.env['DEV']", 'undefined'),
    })),
};

/**
 * Inlines the debugger relay, which runs in its own thread inside a debuggable sandbox. The sandbox
 * can't read any file except its own bundle.
 */
const inlineRelayProgram = {
  name: 'relay program',
  setup: ({ onLoad }) => {
    onLoad({ filter: /boundary[\\/]debug[\\/]relay-program\.ts$/ }, async () => {
      const { outputFiles } = await build({
        ...sharedOptions,
        entryPoints: ['grader/boundary/debug/relay.ts'],
        format: 'cjs',
        write: false,
      });
      return { contents: `export const relayProgram = ${JSON.stringify(outputFiles[0].text)};` };
    });
  },
};

/**
 * Inlines the code that sets up a realm (the fresh JavaScript context that a learner file runs in)
 * as source text, because the sandbox evaluates it again for each file.
 */
const inlineRealmProgram = {
  name: 'realm program',
  setup: ({ onLoad }) => {
    onLoad({ filter: /boundary[\\/]realm[\\/]program\.ts$/ }, async () => {
      const { outputFiles } = await build({
        ...sharedOptions,
        entryPoints: ['grader/boundary/realm/main.ts'],
        alias: { ...sharedOptions.alias, 'node:crypto': './grader/boundary/realm/crypto.ts' },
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

const sharedOptions = {
  bundle: true,
  metafile: true,
  platform: 'node',
  target: 'node26',
  logLevel: 'warning',
  legalComments: 'none',
  minifySyntax: true,
  minifyWhitespace: true,
  alias: {
    'course/kit': './libraries/kit/index.ts',
    '@grpc/proto-loader': './cluster/servers/etcd/no-proto-loader.ts',
    '@vitest/utils/diff': './grader/engine/thread/expect/no-diff.ts',
    '@vitest/utils/error': './grader/engine/thread/expect/no-diff.ts',
    'react-devtools-core': './bin/tui/no-devtools.ts',
    'string-width': './text/lazy-string-width.ts',
  },
  define: { 'process.env.NODE_ENV': '"production"' },
};

// Computed first, so that a file that changes during the build makes it stale.
const stamp = computeStamp();
rmSync('dist/build.json', { force: true });
findClusterParts('.');
rmSync('dist', { recursive: true, force: true });
const programOptions = {
  ...sharedOptions,
  format: 'esm',
  splitting: true,
  outdir: 'dist',
  chunkNames: 'chunks/[name]-[hash]',
  external: ['esbuild', '@dodona/dolos-lib', 'typescript', '@stryker-mutator/instrumenter'],
  jsx: 'automatic',
  // Bundled CommonJS dependencies need `require` for Node's built-in modules, and `__filename`.
  banner: {
    js: "import{createRequire as __createRequire}from'node:module';const require=__createRequire(import.meta.url),__filename=import.meta.filename;",
  },
};
// The CLI shares no chunks with the other programs, so that they don't load each other's code.
const programs = await Promise.all([
  build({
    ...programOptions,
    entryPoints: entryPoints.cli,
    plugins: [yogaWithoutFetch, inkWithoutDev, bypassIndexes, mergeStartupChunks],
  }),
  build({
    ...programOptions,
    entryPoints: entryPoints.workers,
    plugins: [bypassIndexes],
  }),
]);
await build({ ...programOptions, entryPoints: ['scripts/build-content.ts'], splitting: false });
const { buildContent } = await import('./dist/build-content.js');
const bundles = await Promise.all([
  build({
    ...sharedOptions,
    entryPoints: entryPoints.sandboxes,
    plugins: [inlineRealmProgram, inlineRelayProgram],
    format: 'cjs',
    outdir: 'dist',
    outExtension: { '.js': '.cjs' },
  }),
  build({
    ...sharedOptions,
    entryPoints: entryPoints.markingPage,
    platform: 'browser',
    target: 'es2022',
    format: 'iife',
    outdir: 'dist',
  }),
  build({
    ...sharedOptions,
    entryPoints: entryPoints.pod,
    format: 'cjs',
    outdir: 'dist',
    outExtension: { '.js': '.cjs' },
  }),
]);
writeLicenses(
  [...programs, ...bundles].map(({ metafile }) => metafile),
  'dist/THIRD-PARTY-LICENSES.txt',
);
await buildContent();
rmSync('dist/build-content.js');
writeStamp(stamp);
