// Data saved under a test group's former title must still count after the group is renamed.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, it, onTestFinished } from 'vitest';
import { CourseClass } from '../classroom/commands/class.ts';
import { readCatalog } from '../exercises/catalog.ts';
import { renamedGroups } from '../exercises/renamed-groups.ts';
import { courseRoot, openGrader } from '../grader/index.ts';
import { parseResultRecord } from '../grader/verdict/record.ts';
import { listGroupPoints } from '../grader/verdict/rules/group-points.ts';
import { legacyPoints } from '../grader/verdict/rules/legacy-points.ts';
import { findLineToEdit } from '../learner/find-line-to-edit.ts';
import { parseProgress } from '../learner/progress/progress-format.ts';

const catalog = readCatalog(courseRoot);
const findExercise = (id: string) => catalog.find((exercise) => exercise.id === id)!;
const replicaSet = findExercise('controllers/replicaset');

function createFolder() {
  const folder = mkdtempSync(join(tmpdir(), 'renamed-groups-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

it.each(Object.entries(renamedGroups))('%s maps former titles to current ones', (id, renamed) => {
  const current = Object.keys(findExercise(id).points);
  const lower = current.map((title) => title.toLowerCase());
  for (const [former, title] of Object.entries(renamed)) {
    expect(current).toContain(title);
    expect(lower).not.toContain(former.toLowerCase());
    // Otherwise, two groups in an old result would be merged.
    expect(Object.keys(legacyPoints[id] ?? {})).not.toContain(title);
  }
});

it('keeps the steps and hints in saved progress', () => {
  const saved = { steps: ['Which Pods count', 'Claiming'], hints: { 'Creating once': 2 } };
  const text = JSON.stringify({
    format: 'course/progress/v1',
    exercises: { [replicaSet.id]: saved },
  });
  expect(parseProgress(text, '')).toMatchObject({
    exercises: {
      [replicaSet.id]: { steps: ['Active Pods', 'Claiming'], hints: { Expectations: 2 } },
    },
  });
});

it('finds the TODO in an old stub', () => {
  const stub = '// TODO step 3, Claiming (rule 2).\n// TODO step 2, Who goes first (rule 11).';
  expect(findLineToEdit(replicaSet.id, stub, null, { number: 3, title: 'Deletion order' })).toBe(2);
});

it("awards points for a school's own suite, and for results stored from it", async () => {
  const answerKey = createFolder();
  writeFileSync(
    join(answerKey, 'suite.test.ts'),
    `// @seed 42
import { describe, expect, it } from 'vitest';
import { isActive } from '#exercise/controllers/replicaset';
describe('Who goes first', () => it('passes', () => expect(isActive({})).toBe(true)));`,
  );
  const grader = await openGrader();
  onTestFinished(() => grader.close());
  const exercise = { ...replicaSet, answerKey };
  const record = await grader.grade({ exercise, root: replicaSet.answerKey, file: 'reference.ts' });
  expect(record).toMatchObject({ points: 14, seed: 42 });

  const { groups, ...stored } = JSON.parse(
    JSON.stringify(record).replaceAll('Deletion order', 'Who goes first'),
  );
  expect(parseResultRecord({ ...stored, groups })).toEqual(record);
  // The oldest results have no per-group points, and this group was worth 16 at the time.
  expect(listGroupPoints(parseResultRecord(stored), replicaSet.points)).toContainEqual({
    group: 'Deletion order',
    earned: 16,
    worth: 16,
  });
});

it("reads a teacher's stored marks under the current title", async () => {
  const out = createFolder();
  const database = join(courseRoot, 'classroom/store/testing/class-of-december.db.gz');
  writeFileSync(join(out, 'class.db'), gunzipSync(readFileSync(database)));
  const course = await CourseClass.open(out, catalog);
  const { adjustments } = course.store.data;
  const mark = { learner: 'ada', exercise: replicaSet.id, points: 5, reason: 'close' };
  await adjustments.append('overrides', { ...mark, group: 'Waking up' });
  const marks = await adjustments.list('overrides');
  await course.close();
  expect(marks.at(-1)).toMatchObject({ ...mark, group: 'Event handlers' });
});

it('pins the seed of every suite, so that rewording a test changes no points', () => {
  const unpinned = catalog.filter(
    ({ answerKey }) =>
      !/^\/\/ @seed \d+$/m.test(readFileSync(join(answerKey, 'suite.test.ts'), 'utf8')),
  );
  expect(unpinned.map(({ id }) => id)).toEqual([]);
});
