// Follows a final project from the learner's workspace to the teacher's gradebook.

import { cpSync, mkdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { projectExercise } from '../../classroom/index.ts';
import { type Files, writeFiles } from '../../classroom/testing/write-archives.ts';
import { readArchiveEntries } from '../../classroom/uploads/unpacking/readers/archive-entries.ts';
import { findWorkspace, openProgress } from '../../learner/index.ts';
import { markLessonRead } from '../../learner/progress/progress-state.ts';
import { createTempDir } from '../../test/support/create-temp-dir.ts';
import { runCourseInProcess } from '../testing/run-course-in-process.ts';

const assignment = JSON.stringify({ title: 'Project', exercises: { concierge: 40 } });
const archive = 'hand-in-project.zip';

let folder: string;
let workspace: string;
const run = (...args: string[]) => runCourseInProcess(workspace, args);
const write = (files: Files) => writeFiles(join(workspace, 'concierge'), files);

async function listArchive(): Promise<string[]> {
  const names: string[] = [];
  for await (const entry of readArchiveEntries(join(workspace, archive)))
    names.push(entry.getDecodedName());
  return names.sort();
}

beforeEach(async () => {
  folder = createTempDir('project ');
  workspace = join(folder, 'my-cluster');
  await runCourseInProcess(folder, ['init']);
  writeFiles(workspace, { 'assignment.json': assignment });
  for (const name of ['run', 'README.md', 'crd.yaml'])
    cpSync(join(projectExercise.dir, name), join(workspace, 'concierge', name));
});

it("leads the learner to the project, and doesn't hand in an untouched one", async () => {
  const { out } = await run('list');
  expect(out).toContain('The final project is worth 40 points');
  expect(out).not.toMatch(/You have \d|assignment is done/);
  const progress = openProgress(findWorkspace({ from: workspace }));
  progress.update((old) => markLessonRead(old, 'controllers/client-libraries', 0));
  const { nextStep } = JSON.parse((await run('list', '--json')).out);
  expect(nextStep).toEqual({ kind: 'goal', id: 'concierge' });
  write({ 'package.json': '{}' });
  const { code, err } = await run('hand-in');
  expect([code, err]).toEqual([2, expect.stringContaining("You haven't started any exercise")]);
});

it('packs plain files, and names everything that it leaves out', async () => {
  write({
    'controller.ts': 'console.log(1);',
    'lib/queue.ts': '',
    'node_modules/a/index.js': '',
    controller: '\x7fELF\0',
    'data.json': '1'.repeat(300_000),
  });
  symlinkSync('/etc/hostname', join(workspace, 'concierge/link'));
  const { code, out } = await run('hand-in');
  expect(code).toBe(0);
  expect(out).toContain('concierge/  3 files, which your teacher will grade');
  expect(out).toContain('\n  concierge/node_modules/\n');
  expect(out).toContain("concierge/controller: it's a binary file");
  expect(out).toContain("concierge/data.json: it's 300000 bytes, over the limit of 262144");
  expect(out).toContain("concierge/link: it's a link");
  expect(await listArchive()).toEqual([
    'concierge/controller.ts',
    'concierge/lib/queue.ts',
    'concierge/run',
    'hand-in.txt',
  ]);
});

it('warns about a missing script, and replaces its own archive without a warning', async () => {
  write({ 'controller.ts': 'console.log(1);' });
  await run('hand-in');
  expect((await run('hand-in')).out).not.toMatch(/Warning|compare/);
  rmSync(join(workspace, 'concierge/run'));
  expect((await run('hand-in')).out).toContain("can't be started without the script");
});

it('says that a project needs an assignment', async () => {
  write({ 'controller.ts': 'console.log(1);' });
  rmSync(join(workspace, 'assignment.json'));
  expect((await run('hand-in')).out).toContain('concierge/ is only handed in for an assignment');
});

it('reaches a class, where the teacher can set its points and see copies', async () => {
  write({
    'controller.ts': readFileSync(join(projectExercise.answerKey, 'controller.ts'), 'utf8'),
  });
  mkdirSync(join(folder, 'in'));
  await run('hand-in', '--from', 'Ada Abel', '--out', join(folder, 'in/ada.zip'));
  cpSync(join(projectExercise.dir, 'run'), join(folder, 'in/ben/concierge/run'));
  writeFiles(folder, { 'week.json': assignment });
  const teach = (line: string) => runCourseInProcess(folder, `class ${line} --out week`.split(' '));

  // The controller's package isn't installed.
  const graded = await teach('grade in --assignment week.json --sandbox auto');
  expect(graded.code).toBe(1);
  expect(graded.out).toMatch(/Could not be graded:\s+Ada/);
  expect(graded.out).toMatch(/Unchanged stub:\s+ben/);
  expect(graded.out).toContain('concierge, identical to a course solution: Ada');

  await teach('override ada concierge 30 --reason Read');
  const { learners } = JSON.parse((await teach('export --format json')).out);
  expect(learners).toMatchObject([{ total: 30 }, { total: 0 }]);
});
