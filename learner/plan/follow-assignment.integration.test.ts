import {
  appendFileSync,
  copyFileSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { runCourseInProcess } from '../../bin/testing/run-course-in-process.ts';
import { readAssignment } from '../../classroom/index.ts';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/index.ts';

const catalog = readCatalog(courseRoot);
const taints = catalog.find(({ id }) => id === 'scheduler/taints-tolerations')!;
const folder = mkdtempSync(join(tmpdir(), 'course-plan-'));
const workspace = join(folder, 'my-cluster');
const runAsTeacher = (command: string) => runCourseInProcess(folder, command.split(' '));
const runAsLearner = (command: string) => runCourseInProcess(workspace, command.split(' '));
const listAsJson = async () => JSON.parse((await runAsLearner('list --json')).out);
const writeAssignment = (assignment: object) =>
  writeFileSync(join(workspace, 'assignment.json'), JSON.stringify(assignment));
const weekPath = (name: string) => join(folder, 'assignments', `week-${name}.json`);
const planCommand = 'class plan --start 2027-03-15 --time-zone Europe/Berlin';

beforeAll(async () => void (await runAsTeacher('init')));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

it('writes twelve assignments whose deadlines stay at midnight across daylight saving time', async () => {
  await runAsTeacher(planCommand);
  expect(readdirSync(join(folder, 'assignments'))).toHaveLength(12);
  const [first, second] = await Promise.all(
    ['01', '02']
      .map(weekPath)
      .map((path) => readAssignment({ text: readFileSync(path, 'utf8'), path }, catalog)),
  );
  expect([first!.dueMs, second!.dueMs, first!.count]).toEqual([
    Date.parse('2027-03-21T22:59:59Z'),
    Date.parse('2027-03-28T21:59:59Z'),
    'tests',
  ]);
});

it('overwrites a file that the teacher edited only with --force', async () => {
  expect((await runAsTeacher(planCommand)).code).toBe(0);
  writeFileSync(weekPath('03'), '{}');
  expect(await runAsTeacher(planCommand)).toMatchObject({
    code: 2,
    err: expect.stringContaining('week-03.json'),
  });
  expect(readFileSync(weekPath('03'), 'utf8')).toBe('{}');
  expect((await runAsTeacher(`${planCommand} --force`)).out).toMatch(/week-03.*\(replaced\)/);
});

it('keeps the files of a running term if only their goals differ', async () => {
  const earlier = readFileSync(weekPath('03'), 'utf8').replace(
    '"goals": []',
    '"goals": ["hospital"]',
  );
  writeFileSync(weekPath('03'), earlier);
  expect(await runAsTeacher(planCommand)).toMatchObject({
    code: 0,
    out: expect.stringMatching(/week-03.*\(kept; --force updates its goals\)/),
  });
  expect(readFileSync(weekPath('03'), 'utf8')).toBe(earlier);
});

it('mentions the plan by milestone only to those who asked for the other one', async () => {
  expect((await runAsTeacher('class plan')).out).toContain('npx course class plan --weeks 8');
  expect((await runAsTeacher(planCommand)).out).toContain('npx course class plan --weeks 8');
  expect((await runAsTeacher('class plan --weeks 4')).out).not.toContain('--weeks 8');
});

it('writes a plan by milestone that the course accepts', async () => {
  await runAsTeacher(`${planCommand} --weeks 5 --milestones etcd,11 --out five`);
  const names = readdirSync(join(folder, 'five'));
  const copies = [];
  for (const name of names) copies.push((await runAsTeacher(`class assignment five/${name}`)).out);
  expect(copies.map((text) => JSON.parse(text)).map(({ title, goals }) => [title, goals])).toEqual([
    ['Week 1: Milestones 1 to 3', ['observatory', 'ski-lift', 'glassworks']],
    ['Week 2: Milestones 4 to 6', ['ferry', 'box-office', 'chocolatier']],
    ['Week 3: Milestones 7 and 8', ['hotel', 'car-wash']],
    ['Week 4: Coordinate through etcd', ['drawbridge']],
    ['Week 5: Write an operator', ['florist']],
  ]);
});

it('points out the files that a longer plan left behind', async () => {
  const { out } = await runAsTeacher(`${planCommand} --weeks 4 --milestones 19 --out five`);
  expect(out).toContain(
    `The files from ${join('five', 'week-05.json')} on belong to another plan.`,
  );
});

it('reports an unknown lesson to the teacher', async () => {
  writeFileSync(weekPath('04'), '{"lessons": ["etcd/wach"]}');
  expect((await runAsTeacher(`class assignment ${weekPath('04')}`)).err).toContain(
    'no lesson "etcd/wach"',
  );
});

it('makes the next item follow the current assignment file', async () => {
  writeAssignment({ exercises: [taints.id] });
  expect((await listAsJson()).next).toBe(taints.lesson);
  writeAssignment({
    lessons: ['gone/lesson', 'proxy/overview'],
    exercises: ['proxy/ipvs-balancer'],
  });
  expect((await listAsJson()).next).toBe('proxy/overview');
});

it('lists the goals of an assignment that has no exercises', async () => {
  writeAssignment({ exercises: [], goals: ['bakery'] });
  expect((await runAsLearner('list')).out).toMatch(/cluster goal bakery.*Work on the goals/s);
});

it.each([
  [{ exercises: [taints.id], due: '2001-01-01T00:00Z' }, 'Its deadline has passed'],
  [{ exercises: ['no/such'] }, "Can't use assignment.json"],
  [{ exercises: [] }, 'The whole picture'],
])(
  'keeps the course usable with an expired, invalid or empty assignment: %j',
  async (assignment, message) => {
    writeAssignment(assignment);
    expect(await runAsLearner('list')).toMatchObject({
      code: 0,
      out: expect.stringContaining(message),
    });
    expect((await listAsJson()).next).toBe('start/warm-up');
  },
);

it('points to the next assigned item after a pass, and to hand-in while everything passes', async () => {
  copyFileSync(join(taints.answerKey, 'reference.ts'), join(workspace, taints.file));
  writeAssignment({ exercises: { [taints.id]: 9, 'etcd/watch': 3 }, count: 'steps' });
  const { out } = await runAsLearner('grade');
  expect(out).toContain('You have 9 of 12 points.');
  expect(out).toContain('Next: npx course read etcd/watch');
  writeAssignment({ exercises: { [taints.id]: 9 } });
  expect((await runAsLearner('list')).out).toContain('npx course hand-in');
  copyFileSync(join(taints.dir, 'stub.ts'), join(workspace, taints.file));
  expect((await runAsLearner(`grade ${taints.id}`)).out).toContain('1 exercise left');
});

it('never asks for a bonus exercise, whether it is untouched or failing', async () => {
  const bonus = catalog.find(({ id }) => id === 'etcd/lease')!;
  copyFileSync(join(taints.answerKey, 'reference.ts'), join(workspace, taints.file));
  writeAssignment({ exercises: { [bonus.id]: 0, [taints.id]: 9 } });
  const untouched = await runAsLearner('grade --assigned');
  expect(untouched).toMatchObject({ code: 0, out: expect.stringContaining('npx course hand-in') });
  expect(untouched.out).not.toContain(bonus.id);
  expect((await listAsJson()).assignment.left).toEqual([{ kind: 'lesson', id: taints.lesson }]);
  expect((await runAsLearner('list')).out).toMatch(/etcd\/lease .* optional/);
  expect((await runAsLearner('hand-in')).out).toMatch(/lease\.ts +optional: not started/);
  appendFileSync(join(workspace, bonus.file), 'export const attempt = 1;\n');
  expect(await runAsLearner('grade --assigned')).toMatchObject({
    code: 0,
    out: expect.stringContaining(bonus.id),
  });
  expect((await runAsLearner(`grade ${bonus.id}`)).code).toBe(1);
});

it('requires every exercise of an assignment that is worth no points', async () => {
  writeAssignment({ exercises: { 'etcd/watch': 0, [taints.id]: 0 } });
  expect((await runAsLearner('list')).out).toContain('1 exercise left');
});

it("lists an assigned milestone's checkpoint, and suggests no goal outside the assignment", async () => {
  writeAssignment({ exercises: ['etcd/watch'] });
  expect((await runAsLearner('list')).out).toContain('npx course quiz checkpoint-7');
  expect((await runAsLearner('cluster goal')).out).not.toContain('Next: npx course cluster goal');
});

it("lists last week's work while it's open, unless it passed in time", async () => {
  vi.useFakeTimers({ toFake: ['Date'] });
  onTestFinished(() => void vi.useRealTimers());
  const listOn = async (day: string) => {
    vi.setSystemTime(new Date(day));
    return (await runAsLearner('list')).out;
  };
  const writeLastWeek = (id: string, due: string) =>
    writeFileSync(join(workspace, 'week-01.json'), JSON.stringify({ exercises: [id], due }));
  const overdue = 'npx course hand-in --assignment week-01.json';
  writeAssignment({ exercises: ['etcd/watch'], due: '2200-01-01T00:00Z' });
  writeLastWeek('proxy/ipvs-balancer', '2100-01-10T00:00Z');
  expect(await listOn('2100-01-09')).not.toContain(overdue);
  expect(await listOn('2100-01-11')).toContain(`proxy/ipvs-balancer\n  ${overdue}`);
  expect(await listOn('2100-01-18')).not.toContain(overdue);
  writeLastWeek(taints.id, '2100-01-10T00:00Z');
  expect(await listOn('2100-01-11')).not.toContain(overdue);
  writeLastWeek(taints.id, '2001-01-10T00:00Z');
  expect(await listOn('2001-01-11'), 'it passed after the deadline').toContain(overdue);
  const handIn = await runAsTeacher('hand-in --assignment week-01.json --workspace my-cluster');
  expect(handIn.out).toContain(taints.file);
});
