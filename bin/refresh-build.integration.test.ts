// These tests run the real entry points and build script in a small git clone, whose only command
// prints its version.
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { readCommit } from './read-commit.mjs';
import { isBuildStale } from './refresh-build.ts';

const root = join(import.meta.dirname, '..');
const realFiles = `platform scripts/build-when-old.mjs scripts/build-stamp.mjs bin/start.mjs
  bin/course.ts bin/refresh-build.ts bin/read-commit.mjs bin/exit-code.ts bin/exit-with-sighup.ts
  bin/find-runtime-problem.ts .gitignore`.split(/\s+/);
const buildConfig = `import { rmSync } from 'node:fs';
import { build } from 'esbuild';
import { computeStamp, writeStamp } from './scripts/build-stamp.mjs';
rmSync('dist', { recursive: true, force: true });
await build({ entryPoints: ['bin/course.ts'], outdir: 'dist', bundle: true, splitting: true, format: 'esm', platform: 'node' });
writeStamp(computeStamp());`;
let tempDir: string;
let clone: string;

function write(path: string, text: string): void {
  mkdirSync(dirname(join(clone, path)), { recursive: true });
  writeFileSync(join(clone, path), text);
}
function git(...args: string[]): string {
  const identity = ['-c', 'user.name=Ada', '-c', 'user.email=ada@example.com'];
  return execFileSync('git', [...identity, ...args], { cwd: clone, stdio: 'pipe' }).toString();
}
function commitVersion(version: string): void {
  write('bin/run.ts', `export const run = () => void process.stdout.write('${version}');`);
  git('add', '-A');
  git('commit', '-m', version);
}
const start = (entry = 'bin/start.mjs', ...args: string[]) =>
  spawnSync(process.execPath, [join(clone, entry), ...args], { env: {}, encoding: 'utf8' });
const rebuilt = (stdout: string) => ({
  status: 0,
  stdout,
  stderr: expect.stringContaining('Building'),
});
const reused = (stdout: string) => ({ status: 0, stdout, stderr: '' });

beforeEach(() => {
  tempDir = mkdtempSync(join(tmpdir(), 'course-upgrade-'));
  clone = join(tempDir, 'clone');
  symlinkSync(join(root, 'node_modules'), join(tempDir, 'node_modules'));
  for (const path of realFiles) cpSync(join(root, path), join(clone, path), { recursive: true });
  for (const layer of 'classroom cluster content exercises grader learner text'.split(' '))
    write(`${layer}/index.ts`, '');
  write('package.json', '{ "type": "module" }');
  write('esbuild.config.mjs', buildConfig);
  git('init');
  commitVersion('one');
  expect(start()).toMatchObject(rebuilt('one'));
});
afterEach(() => rmSync(tempDir, { recursive: true }));

it.each(['bin/start.mjs', 'dist/course.js'])('%s runs the commit that is checked out', (entry) => {
  commitVersion('two');
  expect(start(entry, 'completion')).toMatchObject(reused('one'));
  expect(start(entry)).toMatchObject(rebuilt('two'));
  expect(start(entry)).toMatchObject(reused('two'));
  git('checkout', 'HEAD~');
  expect(start(entry)).toMatchObject(rebuilt('one'));
});

it('rebuilds after a commit that only deletes a file, and after an interrupted build', () => {
  rmSync(join(clone, 'text/index.ts'));
  commitVersion('one');
  expect(start()).toMatchObject(rebuilt('one'));
  rmSync(join(clone, 'dist/build.json'));
  expect(start('dist/course.js')).toMatchObject(rebuilt('one'));
});

it("doesn't rebuild for a new lesson, in a copy or without sources", () => {
  write('lessons/new.md', '');
  commitVersion('one');
  expect(start()).toMatchObject(reused('one'));
  cpSync(clone, join(tempDir, 'copy'), { recursive: true });
  clone = join(tempDir, 'copy');
  expect(isBuildStale(clone)).toBe(false);
  for (const dir of ['scripts', '.git']) rmSync(join(clone, dir), { recursive: true });
  expect(start()).toMatchObject(reused('one'));
});

it('asks for `npm ci` until the packages match the lock file, but still runs `doctor`', () => {
  const writeLock = (path: string, version: string, others = {}) =>
    write(path, JSON.stringify({ packages: { 'node_modules/ink': { version }, ...others } }));
  writeLock('node_modules/.package-lock.json', '6.0.0');
  writeLock('package-lock.json', '7.0.0', { '': {}, 'node_modules/fsevents': { optional: true } });
  commitVersion('two');
  const stderr = expect.stringMatching(/needs ink 7\.0\.0.*\n.*npm ci\n$/);
  expect(start()).toMatchObject({ status: 2, stdout: '', stderr });
  expect(start('bin/start.mjs', 'doctor')).toMatchObject({ status: 0, stdout: 'one', stderr });
  writeLock('node_modules/.package-lock.json', '7.0.0');
  expect(start()).toMatchObject(rebuilt('two'));
});

it('reads the commit from packed refs and in a worktree', () => {
  git('worktree', 'add', '../other');
  commitVersion('two');
  git('pack-refs', '--all');
  expect(readCommit(clone)).toBe(git('rev-parse', 'HEAD').trim());
  expect(readCommit(join(tempDir, 'other'))).toBe(git('rev-parse', 'HEAD~').trim());
});
