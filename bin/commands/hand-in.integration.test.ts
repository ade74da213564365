// Follows one assignment from the learner's `course hand-in` to the teacher's `course class grade`.
// The tests share a workspace and run in order.
import {
  copyFileSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { readSubmissionsDir } from '../../classroom/uploads/unpacking/entry.ts';
import { ingestAttempt } from '../../classroom/uploads/unpacking/ingest-attempt.ts';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/index.ts';
import { findWorkspace, markGoalReached, openProgress } from '../../learner/index.ts';
import { saveAsGraded } from '../../learner/testing/learner-texts.ts';
import { runCourseInProcess } from '../testing/run-course-in-process.ts';
import { shareGrader } from '../testing/share-grader.ts';

const [store, taints] = ['etcd/mvcc-store', 'scheduler/taints-tolerations'].map(
  (exerciseId) => readCatalog(courseRoot).find(({ id }) => id === exerciseId)!,
) as [ReturnType<typeof readCatalog>[0], ReturnType<typeof readCatalog>[0]];
const folder = mkdtempSync(join(tmpdir(), 'course-hand-in-'));
const workspace = join(folder, 'my-cluster');
const name = 'hand-in-week-1-stores.zip';
const assignment = {
  title: 'Week 1: Stores',
  exercises: { [store.id]: 10, [taints.id]: 5, 'etcd/watch': 5 },
  due: '2026-12-20T23:59:00+01:00',
};

const write = (path: string, text: string) => {
  mkdirSync(dirname(join(folder, path)), { recursive: true });
  writeFileSync(join(folder, path), text);
};

shareGrader();
beforeAll(async () => {
  await runCourseInProcess(folder, ['init']);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

it('fails when no exercise has been started', async () => {
  const { code, err } = await runCourseInProcess(workspace, ['hand-in']);
  expect([code, err]).toEqual([2, expect.stringContaining("You haven't started any exercise")]);
});

it("doesn't count a reformatted stub as started", async () => {
  const path = `my-cluster/${store.file}`;
  const stub = readFileSync(join(folder, path), 'utf8');
  write(path, stub.replace(/from '(.*)';/g, 'from "$1"').replace(/^ +/gm, '\t'));
  const { err } = await runCourseInProcess(workspace, ['hand-in']);
  expect(err).toContain("You haven't started any exercise");
});

it('`class assignment` strips the teacher-only fields for learners', async () => {
  write('week-1.json', JSON.stringify({ ...assignment, excused: ['ada'], answerKeys: '.' }));
  const { out } = await runCourseInProcess(folder, ['class', 'assignment', 'week-1.json']);
  expect(JSON.parse(out)).toEqual(assignment);
  write('my-cluster/assignment.json', out);
});

it('lists the included and the missing exercises', async () => {
  const help = "import { help } from '../own/help.ts';\nvoid help;\n";
  write('my-cluster/own/help.ts', 'export const help = 1;\n');
  for (const { file, answerKey } of [store, taints])
    write(`my-cluster/${file}`, help + readFileSync(join(answerKey, 'reference.ts'), 'utf8'));
  const { code, out } = await runCourseInProcess(workspace, ['hand-in']);
  expect(code).toBe(0);
  expect(out).toMatch(/etcd\/mvcc-store\.ts +10 of 10 points/);
  expect(out).toContain('You have 15 of 20 points.');
  expect(out).toMatch(/etcd\/watch\.ts +missing/);
  expect(out).toContain(join('my-cluster', name));
});

it('includes the --from name, which the workspace remembers', async () => {
  write('signed/assignment.json', JSON.stringify({ exercises: [taints.id] }));
  const handIn = (...flags: string[]) =>
    runCourseInProcess(workspace, [
      'hand-in',
      '--assignment',
      '../signed/assignment.json',
      '--out',
      '../signed/a.zip',
      ...flags,
    ]);
  await handIn('--from', ' Ada\nAbel ');
  expect((await handIn()).out).toContain('\nFrom: Ada Abel\n');
  write('signed/roster.csv', 'id,name\n7,Ada Abel\n');
  const command = 'class grade signed --out signed/results --roster signed/roster.csv --dry-run';
  const { out } = await runCourseInProcess(folder, command.split(' '));
  expect(out).toContain('a.zip: the submission says it\'s from "Ada Abel"');
  expect((await handIn('--from', 'x'.repeat(201))).code).toBe(2);
});

it('flags names that were given for another assignment', async () => {
  const team = 'Ada Abel, Ben Brandt';
  const handIn = async (title: string, ...flags: string[]) => {
    write('team/assignment.json', JSON.stringify({ title, exercises: [taints.id] }));
    const args = ['--assignment', '../team/assignment.json', '--out', '../team/a.zip', ...flags];
    const { out } = await runCourseInProcess(workspace, ['hand-in', ...args]);
    const { entries } = readSubmissionsDir(join(folder, 'team'));
    const parts = [{ entry: entries.find(({ name }) => name === 'a.zip')!, file: '' }];
    const contents = await ingestAttempt({ path: 'a.zip', parts }, join(folder, 'trees'));
    expect(out).toContain(`The archive is signed "${[...contents.signatures].join()}"`);
    expect(out).toContain("In a team, pass every member's name to --from");
    expect(out.includes('from an earlier hand-in')).toBe(contents.rememberedSignatures.size > 0);
    return [...contents.rememberedSignatures];
  };
  expect(await handIn('Week 1', '--from', team)).toEqual([]);
  expect(await handIn('Week 1')).toEqual([]);
  expect(await handIn('Week 2')).toEqual([team]);
  expect(await handIn('Week 2')).toEqual([team]);
  expect(await handIn('Week 2', '--from', team)).toEqual([]);
  // An older version only writes this file.
  write('my-cluster/.course/hand-in-from.txt', 'Ada Abel');
  expect(await handIn('Week 2')).toEqual(['Ada Abel']);
  rmSync(join(workspace, '.course/hand-in-for.json'));
  expect(await handIn('Week 2')).toEqual(['Ada Abel']);
});

it('reports the assigned goals, and no others, to the teacher', async () => {
  const run = (command: string) => runCourseInProcess(folder, command.split(' '));
  const assign = (...goals: string[]) =>
    write('goals/assignment.json', JSON.stringify({ exercises: [taints.id], goals }));
  const progress = openProgress(findWorkspace({ from: workspace }));
  for (const goal of ['bakery', 'cinema']) progress.update((all) => markGoalReached(all, goal, 1));
  assign('bakery', 'bank', 'bakry');
  const { out } = await run('hand-in --assignment goals/assignment.json --out goals/ada.zip');
  expect(out).toContain('\nGoals reached: bakery\nGoals not reached: bank\n');
  expect(out).toContain('The archive tells your teacher');
  const grade = 'class grade goals --out goal-results --sandbox auto';
  expect(await run(grade)).toMatchObject({
    code: 0,
    out: expect.stringContaining('Warning: there is no goal "bakry"'),
  });
  assign('bakery', 'bank', 'cinema');
  expect((await run(grade)).code).toBe(0);
  const { learners } = JSON.parse((await run('class export --out goal-results --format json')).out);
  expect(learners[0].selfReportedGoals).toEqual({
    bakery: 'reached',
    bank: 'not reached',
    cinema: 'not reported',
  });
});

it('reports the goals of an assignment that has no exercises', async () => {
  const run = (command: string) => runCourseInProcess(folder, command.split(' '));
  write('only-goals/assignment.json', JSON.stringify({ exercises: [], goals: ['bank'] }));
  const handIn = 'hand-in --assignment only-goals/assignment.json --out only-goals/ada.zip';
  expect(await run(handIn)).toMatchObject({ code: 0 });
  expect((await run(handIn)).out).not.toContain('previous');
  expect(await run('class grade only-goals --out no-points --sandbox auto')).toMatchObject({
    code: 0,
    out: expect.stringContaining('submitted 1, not submitted 0'),
  });
  const { learners } = JSON.parse((await run('class export --out no-points --format json')).out);
  expect(learners).toMatchObject([{ selfReportedGoals: { bank: 'not reached' } }]);
  for (const page of ['index.html', 'feedback/ada.md'])
    expect(readFileSync(join(folder, 'no-points', page), 'utf8')).not.toContain('contains no');
});

it('`class grade` finds every submission, however the LMS names and nests it', async () => {
  const archive = join(workspace, name);
  const classFolder = join(folder, 'class');
  const copyArchiveTo = (path: string) => {
    mkdirSync(dirname(join(classFolder, path)), { recursive: true });
    copyFileSync(archive, join(classFolder, path));
  };
  copyArchiveTo(`lovelaceada_101_202_${name.replace('.zip', '-1.zip')}`);
  copyArchiveTo(`Grace Hopper_12345_assignsubmission_file_/${name}`);
  copyArchiveTo(`Week 1_turing_attempt_2026-12-19-10-00-00_${name}`);
  copyArchiveTo(`12345-678 - Ann Example - Dec 19, 2026 1117 PM/${name}`);
  copyArchiveTo(`Submitted files/Bo Example/Week 1/Version 1/${name}`);
  renameSync(join(folder, 'week-1.json'), join(classFolder, 'assignment.json'));
  write('class/assignment.json', JSON.stringify(assignment));
  const args = ['class', 'grade', classFolder, '--out', join(folder, 'results'), '--dry-run'];
  const { out } = await runCourseInProcess(folder, args);
  // Each file is listed once per submission, and five matches split the output into six pieces.
  for (const { id, file } of [store, taints])
    expect(out.split(`${id}: ${file}\n`), out).toHaveLength(6);
  expect(out).not.toContain('left out');
});

it.each([
  [
    'hand-in --workspace my-cluster --out nowhere/a.zip',
    "Can't write the archive, because the directory",
  ],
  [
    'hand-in --workspace my-cluster --out my-cluster/README.md/a.zip',
    "Can't write the archive, because the directory",
  ],
  ['class grade my-cluster --out my-cluster/README.md', 'README.md is not a folder'],
  ['class grade my-cluster --out my-cluster/README.md/results', 'README.md is not a folder'],
])('reports an unwritable path as a usage error: %s', async (command, message) => {
  const { code, err } = await runCourseInProcess(folder, command.split(' '));
  expect([code, err]).toEqual([2, expect.stringContaining(message)]);
});

it('keeps the previous archive when an exercise is lost, until `reset --to` brings it back', async () => {
  const run = (command: string) => runCourseInProcess(workspace, command.split(' '));
  const complete = readFileSync(join(workspace, name));
  saveAsGraded(findWorkspace({ from: workspace }), taints);
  rmSync(join(workspace, taints.file));
  expect((await run('hand-in')).out).toContain(`${taints.file}  5 of 5 points -> missing`);
  expect(readFileSync(join(workspace, name.replace('.zip', '-previous-1.zip')))).toEqual(complete);
  expect((await run('undo')).err).toContain('--to graded');
  expect((await run(`reset ${taints.id} --to best`)).err).toContain('"best" is not a valid');
  expect((await run('reset etcd/watch --to passing')).err).toContain('No earlier version');
  expect((await run(`reset ${taints.id} --to passing`)).out).toBe(`Restored ${taints.file}.\n`);
  const { out } = await run('hand-in');
  expect(out).toContain('You have 15 of 20 points.');
  expect(out).not.toContain('Warning');
});

it('names the assignment that it chose among several, as `list` does', async () => {
  write(
    'my-cluster/assignment (1).json',
    JSON.stringify({ ...assignment, exercises: { [taints.id]: 7 } }),
  );
  for (const command of ['hand-in', 'list']) {
    const { out } = await runCourseInProcess(workspace, [command]);
    expect(out).toContain('Following assignment (1).json, not assignment.json.');
    expect(out).toContain('You have 7 of 7 points.');
  }
});

it('submits the same work after the workspace is deleted and restored', async () => {
  rmSync(workspace, { recursive: true });
  for (const command of ['launch', 'hand-in', 'init']) {
    const { out, err } = await runCourseInProcess(folder, [command]);
    expect(out + err).toContain('npx course init my-cluster --restore');
  }
  await runCourseInProcess(folder, ['init', '--restore']);
  expect((await runCourseInProcess(workspace, ['hand-in'])).out).toMatch(
    /From: Ada Abel.*You have 7 of 7/s,
  );
  expect((await runCourseInProcess(folder, ['init', '--restore'])).code).toBe(2);
});

it('warns about lost work without an earlier archive, and `init --restore` brings it back', async () => {
  for (const entry of ['etcd', 'scheduler', 'own', name])
    rmSync(join(workspace, entry), { recursive: true });
  const { err } = await runCourseInProcess(workspace, ['hand-in']);
  expect(err).toContain('Run `npx course init . --restore` to get back your code in 2 files.');
  expect(err).toContain(`passed before, but don't now:\n  ${taints.id}\n`);
  await runCourseInProcess(workspace, ['init', '--restore']);
  const restored = await runCourseInProcess(workspace, ['hand-in']);
  expect(restored).toMatchObject({ err: '', out: expect.stringContaining('You have 7 of 7') });
});

it("points to work that a new clone lacks because it wasn't pushed", async () => {
  await runCourseInProcess(workspace, ['reset', taints.id, '--yes']);
  rmSync(join(workspace, '.course'), { recursive: true });
  const { err } = await runCourseInProcess(folder, ['list']);
  expect(err).toContain(`init my-cluster --restore\` to get back your code in ${taints.file}.`);
  expect((await runCourseInProcess(folder, ['init', '--restore'])).out).toContain(taints.file);
});
