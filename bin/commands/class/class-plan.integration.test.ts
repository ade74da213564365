import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { runCourseInProcess } from '../../testing/run-course-in-process.ts';

let root: string;
const term = '--start 2027-01-11 --time-zone America/Chicago';
const plan = (flags: string) => runCourseInProcess(root, `class plan ${flags}`.split(' '));
const weekPath = (number: number) => join('assignments', `week-0${number}.json`);
const readWeek = (number: number) => JSON.parse(readFileSync(join(root, weekPath(number)), 'utf8'));
const writeWeek = (number: number, text: string) =>
  writeFileSync(join(root, weekPath(number)), text);

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'class-plan-'));
  // In Chicago, week 3 is due in an hour.
  vi.useFakeTimers({ toFake: ['Date'], now: Date.parse('2027-02-01T05:00Z') });
});
afterEach(() => {
  vi.useRealTimers();
  rmSync(root, { recursive: true, force: true });
});

it.each([
  ['--weeks 2 --late 10', 'best'],
  ['--milestones etcd --late 10', 'best'],
  ['--weeks 2 --late 0', undefined],
  ['--weeks 2', undefined],
  ['--late 10', undefined],
])('with %s, sets attempts to %s', async (flags, attempts) => {
  await plan(`${term} ${flags}`);
  expect(readWeek(2).attempts).toBe(attempts);
});

it('counts the best attempt in weeks that are added to a new plan', async () => {
  await plan(`${term} --weeks 2 --late 10`);
  expect((await plan(`${term} --weeks 3 --late 10`)).out).toContain('best attempt counts');
  expect([1, 2, 3].map((number) => readWeek(number).attempts)).toEqual(['best', 'best', 'best']);
});

it('lists the past weeks that --force replaces, before and after', async () => {
  await plan(`${term} --weeks 5`);
  writeWeek(1, 'not JSON');
  writeWeek(3, JSON.stringify({ ...readWeek(3), weight: 2 }));
  writeWeek(4, JSON.stringify({ ...readWeek(4), due: '2027-01-20T12:00' }));
  const past = `:\n  ${weekPath(1)}\n  ${weekPath(4)}\n`;
  expect((await plan(`${term} --weeks 5`)).err).toContain(
    `Past weeks that --force would replace${past}`,
  );
  expect((await plan(`${term} --weeks 5 --force`)).out).toContain(
    `Past weeks that were replaced${past}`,
  );
  expect(readWeek(3).weight).toBeUndefined();
  expect((await plan(`${term} --weeks 5 --force`)).out).not.toContain('Past weeks');
});

it('lists each file with its date and topics', async () => {
  const { out } = await plan(`${term} --milestones etcd`);
  expect(out).toContain('due Sun 2027-01-31\n  Watch every change; Retry until it works\n');
  expect(out).toContain('due Sun 2027-02-07\n  Coordinate through etcd\n');
  expect(out).toContain('Students need kubectl and etcdctl for');
});

it('previews a plan with its dates in 80 columns, and writes nothing', async () => {
  const { out } = await plan(`${term} --weeks 14 --skip 2027-02-03 --dry-run`);
  expect(out).toContain('Week 4: Roll out without downtime (about 6 h, due Sun 2027-02-14)');
  expect(out.split('\n').filter((line) => line.length > 80)).toEqual([]);
  expect(readdirSync(root)).toEqual([]);
});

it('shows the names to choose from in a preview, and after an unknown name', async () => {
  const { out } = await plan('--weeks 3');
  expect(out).toMatch(/operators +Write an operator/);
  expect(out).toContain('Students need kubectl for');
  expect(await plan('--milestones operator')).toMatchObject({
    code: 2,
    err: expect.stringMatching(/operators +Write an operator/),
  });
});

it('ends a term with the final project, in a file that a class accepts', async () => {
  expect((await plan(`${term} --weeks 5 --milestones etcd --project`)).code).toBe(0);
  expect(readWeek(4).title).toContain('etcd');
  expect(readWeek(5)).toMatchObject({
    title: 'Week 5: Final project',
    lessons: ['controllers/client-libraries'],
    exercises: { concierge: 48 },
  });
  expect((await runCourseInProcess(root, ['class', 'assignment', weekPath(5)])).code).toBe(0);
});

it('gives the final project a week of its own', async () => {
  expect((await plan('--project')).out).toContain('Week 4: Final project (about 4.5 h)');
  expect((await plan('--weeks 15 --project')).out).toContain('Week 15: Final project');
  expect((await plan('--weeks 3 --project')).err).toContain('no week for the final project');
});
