import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { getNpxWarning } from '../bin/npx-warning.ts';
import { formatCd, leadsToCourse } from './command-folder.ts';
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

it('npx finds the course in a workspace and below it, but not beside it', () => {
  makeWorkspace('my-cluster');
  write('my-cluster/etcd/watch.ts');
  expect(leadsToCourse(join(home, 'my-cluster'))).toBe(true);
  expect(leadsToCourse(join(home, 'my-cluster', 'etcd'))).toBe(true);
  expect(leadsToCourse(home)).toBe(false);
});

it('npx finds a course that is installed above the folder, or globally', () => {
  write('school/node_modules/.bin/course');
  write('school/week-1/package.json', '{}');
  expect(leadsToCourse(join(home, 'school', 'week-1'))).toBe(true);
  write('global/bin/course');
  expect(leadsToCourse(home)).toBe(true);
});

it('a package of the learner inside a workspace hides the course', () => {
  makeWorkspace('my-cluster');
  write('my-cluster/notes/package.json', '{ broken');
  expect(leadsToCourse(join(home, 'my-cluster', 'notes'))).toBe(false);
});

it.each(['my-cluster', "Ada's work/集群", '-x', '../elsewhere'])(
  'the printed cd takes a shell from anywhere to %s',
  (name) => {
    vi.stubEnv('HOME', join(home, 'ada'));
    const workspace = makeWorkspace(join('ada', name));
    const reached = execFileSync('sh', ['-c', `${formatCd(workspace, '/')} && pwd`], { cwd: '/' });
    expect(reached.toString().trim()).toBe(workspace);
  },
);

it("where the workspace has the learner's own package.json, the cd leads to the installed course", () => {
  write('own/package.json', '{}');
  write('course/node_modules/.bin/course');
  expect(formatCd(join(home, 'own'), join(home, 'course'))).toBe('cd ~/course');
});

it('who came by another way is told that `npx course` is not the course in this folder', () => {
  expect(getNpxWarning(home, '/opt/course.js')).toContain('node /opt/course.js');
  const workspace = makeWorkspace('my-cluster');
  expect(getNpxWarning(home, '/opt/course.js')).toContain('cd ~/my-cluster');
  expect(getNpxWarning(workspace, '/opt/course.js')).toBeUndefined();
});
