// The built course beside packages that are missing or made for another computer, as copied folders are.
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
// For a fresh build.
import '../../../grader/bundle/built-file.ts';

const root = join(import.meta.dirname, '../../..');
const folder = mkdtempSync(join(tmpdir(), 'course-broken-'));
const modules = join(folder, 'node_modules');
const platform = `${process.platform}-${process.arch}`;
const foreign = platform === 'darwin-arm64' ? 'linux-x64' : 'darwin-arm64';

beforeAll(() => {
  for (const part of ['dist', 'package.json'])
    cpSync(join(root, part), join(folder, part), { recursive: true });
  for (const part of ['lessons', 'exercises', 'grader', 'cluster'])
    symlinkSync(join(root, part), join(folder, part));
  course('init');
  const answer = join(root, 'grader/answer-keys/start/warm-up/reference.ts');
  for (const of of ['my-cluster', 'class/ada'])
    cpSync(answer, join(folder, of, 'start', 'warm-up.ts'));
});
afterAll(() => rmSync(folder, { recursive: true }));

function course(...args: string[]) {
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [join(folder, 'dist', 'course.js'), ...args],
    { cwd: folder, encoding: 'utf8' },
  );
  return { status, said: stdout + stderr };
}

/** What else the course needs, which is there. */
function plantOthers(): void {
  mkdirSync(modules);
  for (const name of ['libsql', '@libsql', '@neon-rs', 'detect-libc'])
    symlinkSync(join(root, 'node_modules', name), join(modules, name));
}

function plantForeignEsbuild(): void {
  mkdirSync(join(modules, '@esbuild', foreign, 'bin'), { recursive: true });
  writeFileSync(join(modules, '@esbuild', foreign, 'package.json'), '{}');
  writeFileSync(join(modules, '@esbuild', foreign, 'bin', 'esbuild'), '');
  cpSync(join(root, 'node_modules', 'esbuild'), join(modules, 'esbuild'), { recursive: true });
}

const remedy = `cd '${folder}' && npm install`;

describe.each([
  ['missing', () => plantOthers(), /Cannot find module 'esbuild'/],
  ['made for another platform', plantForeignEsbuild, /for another platform/],
])('where esbuild is %s', (_, plant, cause) => {
  beforeAll(plant);

  it.each([
    ['grade', 'start/warm-up'],
    ['trace', 'start/warm-up'],
    ['story', '--with', 'etcd/lease'],
    ['doctor'],
    ['class', 'grade', 'class', '--out', 'results', '--sandbox', 'auto'],
  ])('%s names the cause and the remedy', (...args) => {
    const { said } = course(...args);
    expect(said).toContain(remedy);
    expect(said).not.toContain('bug in the course');
    expect(said).toMatch(cause);
  });

  it('what needs no esbuild works', () => {
    expect(course('list').status).toBe(0);
  });
});
