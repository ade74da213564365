#!/usr/bin/env node
// The script behind `npx course`. It isn't a build product, so it exists in a clone that npm hasn't
// built, and builds that clone first.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const resolvePath = (file) => fileURLToPath(new URL(`../${file}`, import.meta.url));
const isBuilt = () =>
  existsSync(resolvePath('dist/course.js')) && !existsSync(resolvePath('dist/build-content.js'));
const buildScript = resolvePath('scripts/build-when-old.mjs');

if (!isBuilt() && existsSync(buildScript)) {
  console.error("The course isn't built yet. Building it now, which takes about 30 seconds.");
  // On failure, the build script prints its own instructions.
  const { status } = spawnSync(process.execPath, [buildScript], {
    cwd: resolvePath('.'),
    stdio: ['ignore', 2, 2],
  });
  if (status !== 0) process.exit(2);
}
if (!isBuilt()) {
  console.error(
    'This copy of the course is missing its compiled program. Reinstall it from a tarball created by `npm pack`.',
  );
  process.exit(2);
}
import('../dist/course.js');
