import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { readCatalog } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { CourseClass } from '../../commands/class.ts';

const database = join(import.meta.dirname, '../../store/testing/class-of-december.db.gz');
const taints = 'scheduler/taints-tolerations';
const base = { learner: 'ada', exercise: taints, reason: 'r' };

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

describe('point overrides', () => {
  it('overriding one test group keeps the points of the others', async () => {
    // Ada's file fails the first group, which is worth 30 of 100, and "Any taints", which is worth
    // 10.
    expect(await cellOf('ada')).toMatchObject({ points: 6, of: 10 });
    await course.override({ ...base, group: 'one toleration, one taint', points: 15 });
    expect(await cellOf('ada')).toMatchObject({ points: 7.5, status: 'failed', override: null });
    await course.override({ ...base, group: 'One toleration, one taint', points: null });
    expect(await cellOf('ada')).toMatchObject({ points: 6, groups: [] });
  });

  it('applies the late penalty to a group override', async () => {
    await course.override({ ...base, learner: 'fay', group: 'Score', points: 20 });
    expect(await cellOf('fay')).toMatchObject({ earned: 2, points: 1.2 });
  });

  it("rejects more than the maximum points unless they're marked as a bonus", async () => {
    await expect(course.override({ ...base, points: 700 })).rejects.toThrow(
      /700 points is more than/,
    );
    await expect(course.override({ ...base, group: 'Score', points: 21 })).rejects.toThrow(
      /is worth: 20/,
    );
    await course.override({ ...base, points: 12, bonus: true });
    expect((await cellOf('ada')).points).toBe(12);
  });

  it.each([
    ['an unknown group', { ...base, group: 'Scores', points: 1 }, /no test group "Scores"/],
    ['an unknown learner', { ...base, learner: 'adda', points: 1 }, /no student "adda"/],
    ['an unknown exercise', { ...base, exercise: 'tains', points: 1 }, /no exercise "tains"/],
  ])('rejects an override for %s', async (_, invalid, message) => {
    await expect(course.override(invalid)).rejects.toThrow(message);
  });
});

it("excuses a learner by case-insensitive id, and restores their grade when that's undone", async () => {
  const row = async () =>
    (await course.gradebook()).rows.find(({ learner }) => learner.id === 'ada')!;
  expect(await course.excuse({ learner: 'Ada', excused: true, reason: 'ill' })).toBe('ada');
  expect(await row()).toMatchObject({ excused: true, total: 0, excuse: 'ill' });
  await course.excuse({ learner: 'ada', excused: false, reason: '' });
  expect(await row()).toMatchObject({ excused: false, total: 16 });
});

it("rejects choosing an attempt that doesn't exist", async () => {
  const choice = { learner: 'ada', reason: '' };
  await expect(course.chooseAttempt({ ...choice, attempt: 2 })).rejects.toThrow(/no attempt 2/);
  await expect(course.chooseAttempt({ ...choice, learner: 'dan', attempt: 1 })).rejects.toThrow(
    /no attempt/,
  );
  expect(await course.chooseAttempt({ ...choice, attempt: 1 })).toBe('ada');
});

it('finds a learner by their full name', async () => {
  const { name } = (await course.gradebook()).rows.find(
    ({ learner }) => learner.id === 'ada',
  )!.learner;
  expect(name).toContain(' ');
  expect(await course.excuse({ learner: name, excused: true, reason: '' })).toBe('ada');
});
