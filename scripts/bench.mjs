// `npm run bench`: bundles bench/ and runs it in a clean environment, because extra CA certificates
// slow down Node's startup.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { delimiter } from 'node:path';

const { dependencies, devDependencies } = JSON.parse(readFileSync('package.json', 'utf8'));
const packages = Object.keys({ ...dependencies, ...devDependencies });
const missing = packages.filter((name) => !existsSync(`node_modules/${name}`));
if (missing.length > 0) {
  console.error(
    `npm run bench needs packages that are not installed: ${missing.join(', ')}. Run npm ci.`,
  );
  process.exit(2);
}

const { build } = await import('esbuild');
await build({
  entryPoints: ['bench/main.ts', 'bench/measure-rows.ts'],
  outdir: 'bench/bundle',
  bundle: true,
  platform: 'node',
  format: 'esm',
  target: 'node26',
  packages: 'external',
  alias: { 'course/kit': './libraries/kit/index.ts' },
  logLevel: 'warning',
});
// Behind a proxy, npm needs the proxy's CA to install the package. Pass it to npm only, since
// NODE_EXTRA_CA_CERTS would slow every Node startup.
const { HOME, npm_config_cafile = process.env.NODE_EXTRA_CA_CERTS } = process.env;
// npm adds node_modules/.bin to PATH. Remove it, or the course would find a tsc that a real
// installation doesn't have.
const PATH = process.env.PATH.split(delimiter)
  .filter((folder) => !folder.endsWith('node_modules/.bin'))
  .join(delimiter);
const { status } = spawnSync(process.execPath, ['bench/bundle/main.js', ...process.argv.slice(2)], {
  stdio: 'inherit',
  env: { PATH, HOME, npm_config_cafile },
});
process.exitCode = status ?? 1;
