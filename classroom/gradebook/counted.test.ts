import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/course-root.ts';
import { computeGroupPoints } from '../../grader/verdict/rules/group-points.ts';
import { createFakeRecord, createFakeTest } from '../../grader/verdict/testing/fake-record.ts';
import { parseAssignment } from '../assignment/assignment.ts';
import { parseRoster } from '../assignment/roster.ts';
import { CourseClass } from '../class.ts';
import { getWorkView } from '../marking/marking-view.ts';
import { writeFiles } from '../testing/made-archives.ts';
import { sumPoints } from './points.ts';

const points = { A: 20, B: 30, C: 50 };
const steps = { First: ['A', 'B'], Second: ['C'] };
const catalog = readCatalog(courseRoot).map((one) => ({ ...one, points, steps }));
const exercise = 'etcd/watch';

let root: string;
let course: CourseClass;
beforeEach(async () => {
  root = mkdtempSync(join(tmpdir(), 'counted '));
  course = await CourseClass.begin(join(root, 'out'), catalog);
});
afterEach(async () => {
  await course.close();
  rmSync(root, { recursive: true, force: true });
});

/** An attempt says how the tests of A, B and C end: `+ ++- +`. */
async function grade(rules: object, ...attempts: readonly string[]): Promise<void> {
  for (const [index, text] of attempts.entries())
    writeFiles(join(root, 'in/ada', `Version ${index + 1}`), { 'etcd/watch.ts': text });
  const text = JSON.stringify({ exercises: { [exercise]: 10 }, ...rules });
  const roster = parseRoster('id,name,submitted\nada,Ada,2026-11-01T13:00:00Z\n', 'r.csv');
  await course.enroll(join(root, 'in'), parseAssignment(text, 'a.json', catalog), await roster);
  const { queue } = course.store;
  await queue.startRun(() => false);
  for (const _ of attempts)
    for (const { id } of await queue.claim('me', 1000))
      await queue.record(id, 'me', { record: recordOf(await course.readHandedIn(id)) });
}

function recordOf(attempt: string) {
  const tests = attempt
    .split(' ')
    .flatMap((signs, group) =>
      [...signs].map((sign, n) =>
        createFakeTest('ABC'[group]!, `test ${n}`, { status: sign === '+' ? 'passed' : 'failed' }),
      ),
    );
  const groups = computeGroupPoints(points, tests);
  return createFakeRecord({
    tests,
    groups,
    points: groups.reduce((sum, { earned }) => sum + earned, 0),
  });
}

async function cell() {
  return (await course.gradebook()).rows[0]!.cells[0]!;
}

async function feedback(): Promise<string> {
  await course.report(0);
  return readFileSync(join(root, 'out/feedback/ada.html'), 'utf8');
}

it('a changed count gives other points without a new grading, and says why', async () => {
  await grade({}, '+ ++- +');
  await course.takeChanges();
  await grade({ count: 'steps' });
  expect((await course.takeChanges())?.[0]?.reasons).toEqual([
    'etcd/watch: 9 of 10 -> 5 of 10, because steps count instead of tests',
  ]);
  await grade({ count: 'exercises' });
  expect(await cell()).toMatchObject({ points: 0 });
  expect(await feedback()).toContain('An exercise earns points only when it passes.');
});

it('the best attempt is the one with most whole steps', async () => {
  await grade({ attempts: 'best' }, '+ + -', '+ ++- +++-');
  expect(await cell()).toMatchObject({ attempt: 2, points: 7.7 });
  await grade({ attempts: 'best', count: 'steps' });
  expect(await cell()).toMatchObject({ attempt: 1, points: 5 });
});

it('lateness is taken off the steps, and the exports add up', async () => {
  const late = { due: '2026-11-01T12:00:00Z', late: { percentPerDay: 10 } };
  await grade({ count: 'steps', ...late }, '+ ++- +');
  expect(await cell()).toMatchObject({ earned: 5, points: 4.5 });
  const { data } = await course.exportAs('gradescope', { learner: 'ada' });
  const { score, tests } = JSON.parse(String(data)) as {
    score: number;
    tests: { score: number }[];
  };
  expect([score, ...tests.map((test) => test.score)]).toEqual([4.5, 0, 0, 5]);
});

it('the feedback says why a step gives nothing, until points by hand make it whole', async () => {
  await grade({ count: 'steps' }, '+ ++- +');
  expect(await feedback()).toContain('Step 1 (First): 1 of its 4 tests doesn&#39;t pass.');
  expect(await feedback()).toContain('>0 of 2<');
  await course.override({ learner: 'ada', exercise, group: 'B', points: 30, reason: 'our fault' });
  expect(await cell()).toMatchObject({ points: 10 });
  expect(await feedback()).not.toContain('Step 1');
  expect(await feedback()).toContain('>2 of 2<');
});

it('all that is read has the scale of the assignment, and a group is stored on its own', async () => {
  await grade({}, '+ ++- +');
  await course.override({ learner: 'ada', exercise, group: 'B', points: 15, reason: 'talk' });
  expect(await cell()).toMatchObject({ points: 8.5, groups: [{ points: 15 }] });
  expect(await feedback()).toContain('B: manually set to 1.5 of 3: talk.');
  const read = (file: string) => readFileSync(join(root, 'out', file), 'utf8');
  expect(read('feedback/ada.md')).toMatch(/9 of 10 points.*\| 2 of 3 \| 2 of 3 \|/s);
  expect(read('index.html')).toContain('B: Manually set to 1.5: talk');
  expect((await course.exportAs('csv', {})).data).toContain('B: Manually set to 1.5: talk');
  expect(await getWorkView(course, 'ada', exercise)).toMatchObject({
    groups: [{ worth: 2 }, { earned: 2, worth: 3, override: { points: 1.5 } }, { worth: 5 }],
    history: [{ text: 'set the points for "B" to 1.5: talk' }],
  });
});

it.each([
  { unit: 'assignment', points: 0.37, stored: 30, total: 1.24 },
  { unit: 'assignment', points: 0.31, stored: 25, total: 0.93 },
  { unit: 'percent', points: 100, stored: 30, total: 1.24 },
  { unit: 'percent', points: 50, stored: 15, total: 0.81 },
] as const)(
  '$points ($unit) for a group are $stored of its own',
  async ({ stored, total, ...given }) => {
    await grade({ count: 'steps', exercises: { [exercise]: 1.24 } }, '+ ++- +');
    await course.override({ learner: 'ada', exercise, group: 'B', reason: 'r', ...given });
    expect(await cell()).toMatchObject({ points: total, groups: [{ points: stored }] });
  },
);

it('a new reason on the marking page leaves the points of a group as they were stored', async () => {
  await grade({ exercises: { [exercise]: 0.5 } }, '+ ++- +');
  const given = { learner: 'ada', exercise, group: 'B', reason: 'r' };
  await course.override({ ...given, points: 7 });
  await course.override({ ...given, points: 0.04, unit: 'assignment', reason: 'new' });
  expect((await cell()).groups).toEqual([{ group: 'B', points: 7, reason: 'new' }]);
});

it('the feedback says why a group gives nothing although most of its tests pass', async () => {
  await grade({}, '+ -++ +');
  expect(await cell()).toMatchObject({ points: 7 });
  expect(await feedback()).toContain('B&quot; earns points only when its first test passes.');
});

it('each exercise has 100 points of its own, from which the pages convert', () => {
  for (const { id, points } of readCatalog(courseRoot))
    expect(sumPoints(Object.values(points)), id).toBe(100);
});
