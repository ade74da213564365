import { execFile } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';

const root = join(import.meta.dirname, '..');
const cloneDir = mkdtempSync(join(tmpdir(), 'course-build-'));
const script = 'scripts/build-when-old.mjs';
/** A slow fake build that logs each run. */
const fakeBuild = `import { appendFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { computeStamp, writeStamp } from './scripts/build-stamp.mjs';
appendFileSync('builds.txt', 'built ');
await new Promise((resolve) => setTimeout(resolve, 300));
mkdirSync('dist', { recursive: true });
writeFileSync('dist/course.js', 'console.log("runs")');
writeStamp(computeStamp());
`;
const write = (path: string, text: string) => {
  mkdirSync(dirname(join(cloneDir, path)), { recursive: true });
  writeFileSync(join(cloneDir, path), text);
};

beforeAll(() => {
  write('package.json', '{}');
  for (const path of ['bin/course.ts', 'grader/index.ts']) write(path, '{}');
  write('esbuild.config.mjs', fakeBuild);
  write(script, '');
  for (const path of [script, 'scripts/build-stamp.mjs', 'bin/start.mjs', 'bin/read-commit.mjs'])
    copyFileSync(join(root, path), join(cloneDir, path));
  mkdirSync(join(cloneDir, 'node_modules'));
});
afterAll(() => rmSync(cloneDir, { recursive: true }));

const runScript = (env = {}) =>
  promisify(execFile)(process.execPath, [script], { cwd: cloneDir, env });
const countBuilds = () =>
  readFileSync(join(cloneDir, 'builds.txt'), 'utf8').trim().split(' ').length;
const touch = (path: string) => write(path, '// changed');

it('does not rebuild for the first `npx course` after `npm ci`, but does for `npm pack`', async () => {
  const prepare = (npm_command: string) =>
    runScript({ npm_lifecycle_event: 'prepare', npm_command });
  await prepare('ci');
  await prepare('exec');
  await runScript({
    npm_lifecycle_event: 'prepare',
    npm_command: 'pack',
    npm_config_ignore_scripts: 'true',
  });
  expect(countBuilds()).toBe(1);
  await prepare('pack');
  expect(countBuilds()).toBe(2);
  for (const output of ['builds.txt', 'dist']) rmSync(join(cloneDir, output), { recursive: true });
});

describe('`npx course` in an unbuilt clone', () => {
  const start = () => promisify(execFile)(process.execPath, [join(cloneDir, 'bin/start.mjs')]);
  afterEach(() => {
    write('package.json', '{}');
    write('esbuild.config.mjs', fakeBuild);
    for (const output of ['builds.txt', 'dist'])
      rmSync(join(cloneDir, output), { recursive: true, force: true });
  });

  it('builds the course once', async () => {
    expect([(await start()).stdout, (await start()).stdout]).toEqual(['runs\n', 'runs\n']);
    expect(countBuilds()).toBe(1);
  });

  it.each([
    ['package.json', '{ "devDependencies": { "ink": "6" } }', 'such as ink'],
    ['esbuild.config.mjs', 'throw new Error("broken")', 'broken'],
  ])('prints advice on a build error, without failing `npm ci`: %s', async (path, text, cause) => {
    write(path, text);
    const prepare = (npm_command: string) =>
      runScript({ npm_lifecycle_event: 'prepare', npm_command });
    expect((await prepare('ci')).stderr).toContain(cause);
    expect((await prepare('exec')).stderr).toBe('');
    await expect(prepare('pack')).rejects.toMatchObject({ code: 1 });
    const stderr = expect.stringMatching(`${cause}.*\n.*type:  npm ci\n$`);
    await expect(start()).rejects.toMatchObject({ code: 2, stderr });
  });
});

it('pins exact versions of packages whose unstable APIs are used', () => {
  const { dependencies, devDependencies } = JSON.parse(
    readFileSync(join(root, 'package.json'), 'utf8'),
  );
  for (const version of [
    dependencies.typescript,
    devDependencies.ink,
    devDependencies['@vitest/expect'],
  ])
    expect(version).toMatch(/^\d+\.\d+\.\d+$/);
});

it('builds once for concurrent callers, and again after a source file changes', async () => {
  await Promise.all([runScript(), runScript(), runScript()]);
  expect(countBuilds()).toBe(1);
  touch('grader/index.test.ts');
  touch('grader/testing/made-record.ts');
  for (const file of ['package.json', 'index.ts']) touch(`my-cluster/${file}`);
  await runScript();
  expect(countBuilds()).toBe(1);
  touch('grader/index.ts');
  await runScript();
  expect(countBuilds()).toBe(2);
  touch('new-layer/index.ts');
  await runScript();
  expect(countBuilds()).toBe(3);
  touch('libraries/nftables/apply.ts');
  await runScript();
  expect(countBuilds()).toBe(4);
});
