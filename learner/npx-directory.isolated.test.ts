import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { getLaunchCommand, getNpxWarning } from '../bin/npx-warning.ts';
import { formatCd, npxResolvesCourse } from './npx-directory.ts';
import { workspaceFiles } from './workspace-files.ts';

let home: string;
const write = (path: string, text = '') => {
  mkdirSync(dirname(join(home, path)), { recursive: true });
  writeFileSync(join(home, path), text);
};
const makeWorkspace = (name: string) => {
  write(`${name}/package.json`, workspaceFiles['package.json']);
  return join(home, name);
};

beforeEach(() => {
  home = realpathSync(mkdtempSync(join(tmpdir(), 'course-folder-')));
  vi.stubEnv('HOME', home);
  vi.stubEnv('npm_config_global_prefix', join(home, 'global'));
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(home, { recursive: true });
});

it('resolves the course in a workspace and its subdirectories, but not in its parent', () => {
  makeWorkspace('my-cluster');
  write('my-cluster/etcd/watch.ts');
  expect(npxResolvesCourse(join(home, 'my-cluster'))).toBe(true);
  expect(npxResolvesCourse(join(home, 'my-cluster', 'etcd'))).toBe(true);
  expect(npxResolvesCourse(home)).toBe(false);
});

it('resolves a course that is installed in an ancestor directory or globally', () => {
  write('school/node_modules/.bin/course');
  write('school/week-1/package.json', '{}');
  expect(npxResolvesCourse(join(home, 'school', 'week-1'))).toBe(true);
  write('global/bin/course');
  expect(npxResolvesCourse(home)).toBe(true);
});

it("does not resolve the course inside a learner's nested package", () => {
  makeWorkspace('my-cluster');
  write('my-cluster/notes/package.json', '{ broken');
  expect(npxResolvesCourse(join(home, 'my-cluster', 'notes'))).toBe(false);
});

it.each(['my-cluster', "Ada's work/集群", '-x', '../elsewhere'])(
  'prints a cd command that reaches %s from anywhere',
  (name) => {
    vi.stubEnv('HOME', join(home, 'ada'));
    const workspace = makeWorkspace(join('ada', name));
    const reached = execFileSync('sh', ['-c', `${formatCd(workspace, '/')} && pwd`], { cwd: '/' });
    expect(reached.toString().trim()).toBe(workspace);
  },
);

it("prints a cd to the installed course if the workspace has the learner's own package.json", () => {
  write('own/package.json', '{}');
  write('course/node_modules/.bin/course');
  expect(formatCd(join(home, 'own'), join(home, 'course'))).toBe('cd ~/course');
});

it('warns when `npx course` would not run the course in the current directory', () => {
  expect(getNpxWarning(home, '/opt/course.js')).toContain('node /opt/course.js');
  const workspace = makeWorkspace('my-cluster');
  expect(getNpxWarning(home, '/opt/course.js')).toContain('cd ~/my-cluster');
  expect(getNpxWarning(workspace, '/opt/course.js')).toBeUndefined();
});

it('suggests a launch command that works in the current directory', () => {
  const workspace = makeWorkspace('my-cluster');
  vi.stubEnv('PATH', '/opt/bin:/cache/node_modules/.bin');
  expect(getLaunchCommand(workspace, '/opt/bin/course', workspace)).toBe('npx course launch');
  expect(getLaunchCommand(home, '/opt/bin/course', workspace)).toBe('course launch');
  expect(getNpxWarning(home, '/opt/bin/course')).toContain('type `course` instead');
  for (const program of ['/opt/course.js', '/cache/node_modules/.bin/course'])
    expect(getLaunchCommand(home, program, workspace)).toBe('cd ~/my-cluster && npx course launch');
});
