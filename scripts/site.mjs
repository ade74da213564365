// Bundles and runs web/build.ts, because Node itself can't run parameter properties or resolve `course/kit`.
import { rmSync } from 'node:fs';
import { build } from 'esbuild';

// The PID keeps the name unique, because tests build several sites at once.
const outfile = `node_modules/.cache/build-site-${process.pid}.mjs`;
await build({
  entryPoints: ['web/build.ts'],
  bundle: true,
  packages: 'external',
  platform: 'node',
  format: 'esm',
  outfile,
});
await import(`../${outfile}`).finally(() => rmSync(outfile));
