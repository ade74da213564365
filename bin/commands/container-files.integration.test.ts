// Images and Pods keep files in a workspace's `.course/` that aren't the learner's work.
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { unzipSync } from 'fflate';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { courseRoot } from '../../grader/index.ts';
import { getMirrorDir } from '../../learner/mirror/mirror-store.ts';
import { syncMirror } from '../../learner/mirror/sync-mirror.ts';
import { write } from '../../learner/testing/temporary-course.ts';
import { walkTree } from '../../platform/index.ts';
import { createTempDir } from '../../test/support/create-temp-dir.ts';
import { runCourseInProcess } from '../testing/run-course-in-process.ts';
import { shareGrader } from '../testing/share-grader.ts';

let home: string;
let workspace: string;

const run = (program: string, ...args: string[]) =>
  execFileSync(program, args, { cwd: workspace, encoding: 'utf8' });
const runTool = (name: string, ...args: string[]) =>
  run(join(courseRoot, 'node_modules/.bin', name), ...args);

shareGrader();
beforeEach(async () => {
  home = createTempDir('container-files-');
  workspace = join(home, 'class/ada');
  vi.stubEnv('XDG_DATA_HOME', join(home, 'data'));
  onTestFinished(() => void vi.unstubAllEnvs());
  mkdirSync(join(home, 'class'));
  await runCourseInProcess(home, ['init', workspace]);
  write(join(workspace, 'start/warm-up.ts'), 'export const chooseNode = () => 1;\n');
  write(join(home, 'outside/foreign.test.ts'), 'export {};\n');
  for (const folder of ['.course/images/foreign', '.course/cluster/disk/foreign']) {
    for (const file of ['package.json', 'foreign.test.ts', 'etcd/mvcc-store.ts'])
      write(join(workspace, folder, file), 'export const foreign = 1;\n');
    symlinkSync(join(home, 'outside'), join(workspace, folder, 'root'));
  }
});

it("`hand-in` doesn't pack them", async () => {
  await runCourseInProcess(workspace, ['hand-in', '--out', '../../ada.zip']);
  const names = Object.keys(unzipSync(readFileSync(join(home, 'ada.zip')))).join('\n');
  expect(names).toContain('start/warm-up.ts');
  expect(names).not.toMatch(/foreign|mvcc-store/);
});

it("the backup copy doesn't hold them", () => {
  expect(syncMirror(workspace, { verify: true }).error).toBeUndefined();
  const paths = [...walkTree(getMirrorDir(workspace)!, () => false)].join('\n');
  expect(paths).toContain('mirror.json');
  expect(paths).not.toMatch(/foreign|images/);
});

it('git ignores them', () => {
  run('git', 'init', '--quiet');
  const untracked = run('git', 'status', '--porcelain', '--untracked-files=all');
  expect(untracked).toContain('start/warm-up.ts');
  expect(untracked).not.toContain('foreign');
});

it("`class grade` doesn't take them for a submission's files", async () => {
  const command = 'class grade class --out results --dry-run';
  const { out, err } = await runCourseInProcess(home, command.split(' '));
  expect(out, err).toContain('start/warm-up.ts');
  expect(out).not.toMatch(/foreign|left out/);
});

it("vitest and tsc don't find them", () => {
  write(join(workspace, 'start/mine.test.ts'), 'export {};\n');
  expect(runTool('vitest', 'list', '--filesOnly').trim()).toBe('start/mine.test.ts');
  expect(runTool('tsc', '--listFilesOnly')).not.toContain('foreign');
});
