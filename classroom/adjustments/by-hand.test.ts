import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/course-root.ts';
import { CourseClass } from '../class.ts';

const database = join(import.meta.dirname, '../store/testing/class-of-december.db.gz');
const taints = 'scheduler/taints-tolerations';
const given = { learner: 'ada', exercise: taints, reason: 'r' };

let out: string;
let course: CourseClass;

beforeEach(async () => {
  out = mkdtempSync(join(tmpdir(), 'by hand '));
  writeFileSync(join(out, 'class.db'), gunzipSync(readFileSync(database)));
  course = await CourseClass.open(out, readCatalog(courseRoot));
});
afterEach(async () => {
  await course.close();
  rmSync(out, { recursive: true });
});

const cellOf = async (learner: string) =>
  (await course.gradebook()).rows.find((row) => row.learner.id === learner)!.cells[1]!;

describe('points by hand', () => {
  it('for one group of tests count beside what the others earned', async () => {
    // Ada's file fails the first group, which is worth 30 of 100, and "Any taints", worth 10.
    expect(await cellOf('ada')).toMatchObject({ points: 6, of: 10 });
    await course.override({ ...given, group: 'one toleration, one taint', points: 15 });
    expect(await cellOf('ada')).toMatchObject({ points: 7.5, status: 'failed', override: null });
    await course.override({ ...given, group: 'One toleration, one taint', points: null });
    expect(await cellOf('ada')).toMatchObject({ points: 6, groups: [] });
  });

  it('for a group are cut by lateness, as what was earned', async () => {
    await course.override({ ...given, learner: 'fay', group: 'Score', points: 20 });
    expect(await cellOf('fay')).toMatchObject({ earned: 2, points: 1.2 });
  });

  it('of more than there are need a word that bonus is meant', async () => {
    await expect(course.override({ ...given, points: 700 })).rejects.toThrow(
      /700 points is more than/,
    );
    await expect(course.override({ ...given, group: 'Score', points: 21 })).rejects.toThrow(
      /is worth: 20/,
    );
    await course.override({ ...given, points: 12, bonus: true });
    expect((await cellOf('ada')).points).toBe(12);
  });

  it.each([
    ['an unknown group', { ...given, group: 'Scores', points: 1 }, /no test group "Scores"/],
    ['an unknown learner', { ...given, learner: 'adda', points: 1 }, /no student "adda"/],
    ['an unknown exercise', { ...given, exercise: 'taints', points: 1 }, /no exercise "taints"/],
  ])('for %s are refused', async (_, wrong, message) => {
    await expect(course.override(wrong)).rejects.toThrow(message);
  });
});

it('an excused learner is found by id as people write it, and can be given the grade again', async () => {
  const row = async () =>
    (await course.gradebook()).rows.find(({ learner }) => learner.id === 'ada')!;
  expect(await course.excuse({ learner: 'Ada', excused: true, reason: 'ill' })).toBe('ada');
  expect(await row()).toMatchObject({ excused: true, total: 0, excuse: 'ill' });
  await course.excuse({ learner: 'ada', excused: false, reason: '' });
  expect(await row()).toMatchObject({ excused: false, total: 16 });
});

it('an attempt that was not made cannot be chosen', async () => {
  const choice = { learner: 'ada', reason: '' };
  await expect(course.chooseAttempt({ ...choice, attempt: 2 })).rejects.toThrow(/no attempt 2/);
  await expect(course.chooseAttempt({ ...choice, learner: 'dan', attempt: 1 })).rejects.toThrow(
    /no attempt/,
  );
  expect(await course.chooseAttempt({ ...choice, attempt: 1 })).toBe('ada');
});

it('a learner is found by their whole name', async () => {
  const { name } = (await course.gradebook()).rows.find(
    ({ learner }) => learner.id === 'ada',
  )!.learner;
  expect(name).toContain(' ');
  expect(await course.excuse({ learner: name, excused: true, reason: '' })).toBe('ada');
});
