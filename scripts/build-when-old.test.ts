import { execFile } from 'node:child_process';
import {
  copyFileSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, it } from 'vitest';

const root = join(import.meta.dirname, '..');
const course = mkdtempSync(join(tmpdir(), 'course-build-'));
const script = 'scripts/build-when-old.mjs';
/** Stands in for the build: notes that it ran, and takes its time. */
const build = `import { appendFileSync, mkdirSync, writeFileSync } from 'node:fs';
appendFileSync('builds.txt', 'built ');
await new Promise((resolve) => setTimeout(resolve, 300));
mkdirSync('dist', { recursive: true });
writeFileSync('dist/suite-thread.js', '');
`;
const write = (path: string, text: string) => {
  mkdirSync(dirname(join(course, path)), { recursive: true });
  writeFileSync(join(course, path), text);
};

beforeAll(() => {
  for (const path of [
    'package.json',
    'bin/course.ts',
    'cluster/index.ts',
    'exercises/catalog.ts',
    'grader/index.ts',
  ])
    write(path, '{}');
  write('esbuild.config.mjs', build);
  write(script, '');
  copyFileSync(join(root, script), join(course, script));
  mkdirSync(join(course, 'node_modules'));
  for (const name of ['libsql', '@libsql', '@neon-rs', 'detect-libc'])
    symlinkSync(join(root, 'node_modules', name), join(course, 'node_modules', name));
});
afterAll(() => rmSync(course, { recursive: true }));

const ask = (env = {}) => promisify(execFile)(process.execPath, [script], { cwd: course, env });
const builds = () => readFileSync(join(course, 'builds.txt'), 'utf8').trim().split(' ').length;
/** As if the file had been saved after the last build. */
function save(path: string): void {
  write(path, '{}');
  const later = Date.now() / 1000 + 10;
  utimesSync(join(course, path), later, later);
}

it('the first `npx course` does not build again what `npm ci` has built, but `npm pack` does', async () => {
  const prepare = (npm_command: string) => ask({ npm_lifecycle_event: 'prepare', npm_command });
  await prepare('ci');
  await prepare('exec');
  expect(builds()).toBe(1);
  await prepare('pack');
  expect(builds()).toBe(2);
  for (const made of ['builds.txt', 'dist']) rmSync(join(course, made), { recursive: true });
});

it('dist/ is built once for all who ask at the same time, and again after an edit of its sources', async () => {
  await Promise.all([ask(), ask(), ask()]);
  expect(builds()).toBe(1);
  save('grader/index.test.ts');
  save('grader/testing/made-record.ts');
  await ask();
  expect(builds()).toBe(1);
  save('grader/index.ts');
  await ask();
  expect(builds()).toBe(2);
});
