// Shows a fake rollout on the live cluster screen, without a real cluster. Run
// `node test/e2e/terminal/play-rollout.mjs`, then press K.
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'esbuild';

const root = join(import.meta.dirname, '../../..');
const outfile = join(root, 'node_modules', '.cache', 'course', 'rollout.mjs');
await build({
  entryPoints: [join(import.meta.dirname, 'rollout.ts')],
  outfile,
  bundle: true,
  packages: 'external',
  platform: 'node',
  format: 'esm',
  jsx: 'automatic',
  alias: { 'course/kit': join(root, 'libraries/kit/index.ts') },
  define: {
    'process.env.NODE_ENV': '"production"',
    'import.meta.url': JSON.stringify(pathToFileURL(join(root, 'bin/tui/fixture/course.ts'))),
  },
});
await import(pathToFileURL(outfile).href);
