#!/usr/bin/env node
// What `npx course` runs. It is no product of the build, so it is there even if npm has not built a clone: it then builds it.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const pathOf = (file) => fileURLToPath(new URL(`../${file}`, import.meta.url));
const isBuilt = () =>
  existsSync(pathOf('dist/course.js')) && !existsSync(pathOf('dist/build-content.js'));
const builder = pathOf('scripts/build-when-old.mjs');

if (!isBuilt() && existsSync(builder)) {
  console.error("The course isn't built yet. Building it now, which takes about 30 seconds.");
  // Its own messages say what to type.
  const { status } = spawnSync(process.execPath, [builder], {
    cwd: pathOf('.'),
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
