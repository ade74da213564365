// `npm run oracle`: bundles test/oracle/ with the current cluster sources and runs it.
import { build } from 'esbuild';
import { findClusterParts } from './find-cluster-parts.mjs';

findClusterParts('.');
const outfile = 'tmp/oracle.mjs';
await build({
  entryPoints: ['test/oracle/main.ts'],
  outfile,
  bundle: true,
  platform: 'node',
  format: 'esm',
  target: 'node26',
  alias: { 'course/kit': './libraries/kit/index.ts' },
  banner: {
    js: "import{createRequire as __createRequire}from'node:module';const require=__createRequire(import.meta.url);",
  },
  logLevel: 'warning',
});
await import(`../${outfile}`);
