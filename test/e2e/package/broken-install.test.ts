// Runs the built course with dependencies that are missing or built for another platform, as
// happens when a directory is copied between machines.
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
// Imported to ensure a fresh build.
import '../../../grader/bundle/built-file.ts';

const root = join(import.meta.dirname, '../../..');
const folder = mkdtempSync(join(tmpdir(), 'course-broken-'));
const modules = join(folder, 'node_modules');
const platform = `${process.platform}-${process.arch}`;
const foreignPlatform = platform === 'darwin-arm64' ? 'linux-x64' : 'darwin-arm64';

beforeAll(() => {
  for (const entry of ['dist', 'package.json'])
    cpSync(join(root, entry), join(folder, entry), { recursive: true });
  for (const entry of ['lessons', 'exercises', 'grader', 'cluster'])
    symlinkSync(join(root, entry), join(folder, entry));
  course('init');
  const solution = join(root, 'grader/answer-keys/start/warm-up/reference.ts');
  for (const workspace of ['my-cluster', 'class/ada'])
    cpSync(solution, join(folder, workspace, 'start', 'warm-up.ts'));
});
afterAll(() => rmSync(folder, { recursive: true }));

function course(...args: string[]) {
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [join(folder, 'dist', 'course.js'), ...args],
    { cwd: folder, encoding: 'utf8' },
  );
  return { status, output: stdout + stderr };
}

function installForeignEsbuild(): void {
  mkdirSync(join(modules, '@esbuild', foreignPlatform, 'bin'), { recursive: true });
  writeFileSync(join(modules, '@esbuild', foreignPlatform, 'package.json'), '{}');
  writeFileSync(join(modules, '@esbuild', foreignPlatform, 'bin', 'esbuild'), '');
  cpSync(join(root, 'node_modules', 'esbuild'), join(modules, 'esbuild'), { recursive: true });
}

const fixCommand = `cd '${folder}' && npm install`;

describe.each([
  ['missing', () => mkdirSync(modules), /Cannot find module 'esbuild'/],
  ['built for another platform', installForeignEsbuild, /for another platform/],
])('when esbuild is %s', (_, setUp, cause) => {
  beforeAll(setUp);

  it.each([
    ['grade', 'start/warm-up'],
    ['trace', 'start/warm-up'],
    ['story', '--with', 'etcd/lease'],
    ['doctor'],
    ['class', 'grade', 'class', '--out', 'results', '--sandbox', 'auto'],
  ])('%s reports the cause and the fix', (...args) => {
    const { output } = course(...args);
    expect(output).toContain(fixCommand);
    expect(output).not.toContain('bug in the course');
    expect(output).toMatch(cause);
  });

  it("commands that don't need esbuild still work", () => {
    expect(course('list')).toEqual({
      status: 0,
      output: expect.stringContaining("Couldn't grade start/warm-up.ts"),
    });
  });
});
