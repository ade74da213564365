import {
  copyFileSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { runCourseInProcess } from '../../bin/testing/run-course-in-process.ts';
import { readAssignment } from '../../classroom/index.ts';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/index.ts';

const catalog = readCatalog(courseRoot);
const taints = catalog.find(({ id }) => id === 'scheduler/taints-tolerations')!;
const folder = mkdtempSync(join(tmpdir(), 'course-plan-'));
const workspace = join(folder, 'my-cluster');
const course = (command: string) => runCourseInProcess(folder, command.split(' '));
const home = (command: string) => runCourseInProcess(workspace, command.split(' '));
const listed = async () => JSON.parse((await home('list --json')).out);
const give = (assignment: object) =>
  writeFileSync(join(workspace, 'assignment.json'), JSON.stringify(assignment));
const week = (name: string) => join(folder, 'assignments', `week-${name}.json`);
const plan = 'class plan --start 2027-03-15 --time-zone Europe/Berlin';

beforeAll(async () => void (await course('init')));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

it('the plan writes twelve assignments, whose deadline stays at midnight in summer time', async () => {
  await course(plan);
  expect(readdirSync(join(folder, 'assignments'))).toHaveLength(12);
  const [first, second] = await Promise.all(
    ['01', '02']
      .map(week)
      .map((path) => readAssignment({ text: readFileSync(path, 'utf8'), path }, catalog)),
  );
  expect([first!.dueMs, second!.dueMs, first!.count]).toEqual([
    Date.parse('2027-03-21T22:59:59Z'),
    Date.parse('2027-03-28T21:59:59Z'),
    'tests',
  ]);
});

it('a file that the teacher has changed is replaced only with --force', async () => {
  expect((await course(plan)).code).toBe(0);
  writeFileSync(week('03'), '{}');
  expect(await course(plan)).toMatchObject({
    code: 2,
    err: expect.stringContaining('week-03.json'),
  });
  expect(readFileSync(week('03'), 'utf8')).toBe('{}');
  expect((await course(`${plan} --force`)).out).toMatch(/week-03.*\(replaced\)/);
});

it('a teacher hears of a lesson that the course does not have', async () => {
  writeFileSync(week('04'), '{"lessons": ["etcd/wach"]}');
  expect((await course(`class assignment ${week('04')}`)).err).toContain('no lesson "etcd/wach"');
});

it('next follows the assignment, and the next file replaces it', async () => {
  give({ exercises: [taints.id] });
  expect((await listed()).next).toBe(taints.lesson);
  give({ lessons: ['gone/lesson', 'proxy/overview'], exercises: ['proxy/ipvs-balancer'] });
  expect((await listed()).next).toBe('proxy/overview');
});

it.each([
  [{ exercises: [taints.id], due: '2001-01-01T00:00Z' }, 'Its deadline has passed'],
  [{ exercises: ['no/such'] }, "Can't use assignment.json"],
  [{ exercises: [] }, 'The whole picture'],
])('a past, broken or empty assignment does not stop the course: %j', async (assignment, told) => {
  give(assignment);
  expect(await home('list')).toMatchObject({ code: 0, out: expect.stringContaining(told) });
  expect((await listed()).next).toBe('start/warm-up');
});

it('a pass leads on in the assignment, and the last one to hand-in, as long as the file passes', async () => {
  copyFileSync(join(taints.answerKey, 'reference.ts'), join(workspace, taints.file));
  give({ exercises: { [taints.id]: 9, 'etcd/watch': 3 }, count: 'steps' });
  const { out } = await home('grade');
  expect(out).toContain('You have 9 of 12 points.');
  expect(out).toContain('Next: npx course read etcd/watch');
  give({ exercises: { [taints.id]: 9 } });
  expect((await home('list')).out).toContain('npx course hand-in');
  copyFileSync(join(taints.dir, 'stub.ts'), join(workspace, taints.file));
  expect((await home(`grade ${taints.id}`)).out).toContain('1 exercise left');
});
