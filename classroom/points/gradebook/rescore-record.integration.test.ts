import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { readCatalog } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { computeGroupPoints } from '../../../grader/verdict/rules/group-points.ts';
import { createFakeRecord, createFakeTest } from '../../../grader/verdict/testing/fake-record.ts';
import { markup } from '../../../text/index.ts';
import { CourseClass } from '../../commands/class.ts';
import { getWorkView } from '../../commands/marking/marking-view.ts';
import { parseAssignment } from '../../inputs/assignment/assignment.ts';
import { parseRoster } from '../../inputs/assignment/roster.ts';
import { writeFiles } from '../../testing/write-archives.ts';
import { sumPoints } from './points.ts';

const points = { A: 20, B: 30, C: 50 };
const steps = { First: ['A', 'B'], Second: ['C'] };
const catalog = readCatalog(courseRoot).map((entry) => ({ ...entry, points, steps }));
const exercise = 'etcd/watch';

let root: string;
let course: CourseClass;
beforeEach(async () => {
  root = mkdtempSync(join(tmpdir(), 'counted '));
  course = await CourseClass.openOrCreate(join(root, 'out'), catalog);
});
afterEach(async () => {
  await course.close();
  rmSync(root, { recursive: true, force: true });
});

/**
 * Grades fake attempts. Each string has the test results for groups A, B and C: `+ ++- +`. A test
 * marked `?` runs into code that isn't implemented yet.
 */
async function grade(rules: object, ...attempts: readonly string[]): Promise<void> {
  for (const [index, text] of attempts.entries())
    writeFiles(join(root, 'in/ada', `Version ${index + 1}`), { 'etcd/watch.ts': text });
  const text = JSON.stringify({ exercises: { [exercise]: 10 }, ...rules });
  const roster = parseRoster('id,name,submitted\nada,Ada,2026-11-01T13:00:00Z\n', 'r.csv');
  await course.enroll(join(root, 'in'), parseAssignment(text, 'a.json', catalog), await roster);
  const { queue } = course.store;
  await queue.startRun(() => false);
  for (const _ of attempts) {
    for (const { id } of await queue.claim('me', 1000))
      await queue.record(id, 'me', { record: createRecord(await course.readSubmittedFile(id)) });
  }
}

function createRecord(attempt: string) {
  const tests = attempt.split(' ').flatMap((results, group) =>
    [...results].map((result, n) =>
      createFakeTest('ABC'[group]!, `test ${n}`, {
        status: result === '+' ? 'passed' : 'failed',
        received: result === '?' ? 'NotImplemented: not implemented yet: step 1: watch' : null,
      }),
    ),
  );
  const groups = computeGroupPoints(points, tests);
  return createFakeRecord({
    tests,
    groups,
    points: groups.reduce((sum, { earned }) => sum + earned, 0),
  });
}

async function getCell() {
  return (await course.gradebook()).rows[0]!.cells[0]!;
}

async function renderFeedback(): Promise<string> {
  await course.report(0);
  return readFileSync(join(root, 'out/feedback/ada.html'), 'utf8');
}

it('changing `count` changes the points without a regrade, and reports why', async () => {
  await grade({}, '+ ++- +');
  await course.takeChanges();
  await grade({ count: 'steps' });
  expect((await course.takeChanges())?.[0]?.reasons).toEqual([
    'etcd/watch: 9 of 10 -> 5 of 10, because steps count instead of tests',
  ]);
  await grade({ count: 'exercises' });
  expect(await getCell()).toMatchObject({ points: 0 });
  expect(await renderFeedback()).toContain('An exercise earns points only when it passes.');
});

it('the best attempt is chosen by completed steps when steps count', async () => {
  await grade({ attempts: 'best' }, '+ + -', '+ ++- +++-');
  expect(await getCell()).toMatchObject({ attempt: 2, points: 7.7 });
  await grade({ attempts: 'best', count: 'steps' });
  expect(await getCell()).toMatchObject({ attempt: 1, points: 5 });
});

it('the late penalty applies to step points, and the exports add up', async () => {
  const late = { due: '2026-11-01T12:00:00Z', late: { percentPerDay: 10 } };
  await grade({ count: 'steps', ...late }, '+ ++- +');
  expect(await getCell()).toMatchObject({ earned: 5, points: 4.5 });
  const { data } = await course.exportAs('gradescope', { learner: 'ada' });
  const { score, tests } = JSON.parse(String(data)) as {
    score: number;
    tests: { score: number }[];
  };
  expect([score, ...tests.map((test) => test.score)]).toEqual([4.5, 0, 0, 5]);
});

it('the feedback explains why a step earns nothing, until an override completes it', async () => {
  await grade({ count: 'steps' }, '+ ++- +');
  expect(await renderFeedback()).toContain('Step 1 (First): 1 of its 4 tests doesn&#39;t pass.');
  expect(await renderFeedback()).toContain('>0 of 2<');
  await course.override({ learner: 'ada', exercise, group: 'B', points: 30, reason: 'our fault' });
  expect(await getCell()).toMatchObject({ points: 10 });
  expect(await renderFeedback()).not.toContain('Step 1');
  expect(await renderFeedback()).toContain('>2 of 2<');
});

it("group points are shown on the assignment's scale but stored on the exercise's", async () => {
  await grade({}, '+ ++- +');
  await course.override({ learner: 'ada', exercise, group: 'B', points: 15, reason: 'talk' });
  expect(await getCell()).toMatchObject({ points: 8.5, groups: [{ points: 15 }] });
  expect(await renderFeedback()).toContain('B: manually set to 1.5 of 3: talk.');
  const read = (file: string) => readFileSync(join(root, 'out', file), 'utf8');
  expect(read('feedback/ada.md')).toMatch(/yet\*\*, 8\.5 of 10 points.*\| 2 of 3 \| 2 of 3 \|/s);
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
  '$points ($unit) for a group is stored as $stored',
  async ({ stored, total, ...override }) => {
    await grade({ count: 'steps', exercises: { [exercise]: 1.24 } }, '+ ++- +');
    await course.override({ learner: 'ada', exercise, group: 'B', reason: 'r', ...override });
    expect(await getCell()).toMatchObject({ points: total, groups: [{ points: stored }] });
  },
);

it("editing only the reason on the marking page keeps a group's stored points", async () => {
  await grade({ exercises: { [exercise]: 0.5 } }, '+ ++- +');
  const override = { learner: 'ada', exercise, group: 'B', reason: 'r' };
  await course.override({ ...override, points: 7 });
  await course.override({ ...override, points: 0.04, unit: 'assignment', reason: 'new' });
  expect((await getCell()).groups).toEqual([{ group: 'B', points: 7, reason: 'new' }]);
});

const blocked = '"B" earns no points until its first test passes: test 0.';

it.each([
  ['its first test fails', '-++', blocked],
  ['its first test needs code that is missing', '?++', blocked],
  [
    'their share is rounded down',
    `+${'-'.repeat(30)}`,
    `Too few tests in "B" pass to earn points, because a group's points are rounded down.`,
  ],
])('explains why passing tests in a group earn nothing if %s', async (_, results, reason) => {
  await grade({}, `+ ${results} +`);
  expect(await getCell()).toMatchObject({ points: 7 });
  expect(await renderFeedback()).toContain(markup`${reason}`.text);
  expect(await getWorkView(course, 'ada', exercise)).toMatchObject({
    withheld: [reason],
    notes: [],
  });
});

it('every exercise has 100 internal points, which the pages scale from', () => {
  for (const { id, points } of readCatalog(courseRoot))
    expect(sumPoints(Object.values(points)), id).toBe(100);
});
