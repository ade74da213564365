import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { ResultRecord } from '../../grader/index.ts';
import { openProgress } from '../progress/progress.ts';
import { exerciseProgress } from '../progress/progress-state.ts';
import { createTestWorkspace, write } from '../testing/temporary-course.ts';
import { saveGrading } from './save-grading.ts';

/** Creates a workspace, with helpers to save gradings and read the resulting progress. */
function prepareGrading() {
  const { workspace, exercise } = createTestWorkspace();
  const progress = openProgress(workspace);
  const grade = (hash: string, points = 0, requested = false) =>
    saveGrading({ workspace, progress }, createRecord(exercise, hash, points), [], {
      requested,
      now: 1,
    });
  const current = () => progress.read().current?.id;
  const edit = (text: string) => write(join(workspace.dir, exercise.file), text);
  const read = () => exerciseProgress(progress.read(), exercise.id);
  return { exercise, grade, current, edit, read };
}

function createRecord({ id, file }: { id: string; file: string }, hash: string, points: number) {
  return {
    format: 'course/result/v1',
    exercise: id,
    submission: { file, hash },
    suite: { hash: 's' },
    seed: 1,
    status: 'failed',
    points,
    maxPoints: 100,
    tests: [],
  } as unknown as ResultRecord;
}

it('does not count the untouched stub as an attempt, and makes it current only on request', () => {
  const { grade, read, current, exercise } = prepareGrading();
  grade('stub');
  expect(current()).toBeUndefined();
  grade('stub', 0, true);
  expect(current()).toBe(exercise.id);
  expect(read().attempts).toBe(0);
});

it('makes an exercise current when its file is edited', () => {
  const { grade, edit, current, exercise } = prepareGrading();
  edit('// mine');
  grade('a', 10);
  expect(current()).toBe(exercise.id);
});

it('counts the first save as an attempt, but not a regrade of the same file', () => {
  const { grade, edit, read } = prepareGrading();
  grade('stub');
  edit('// mine');
  grade('a', 10);
  grade('a', 10);
  expect(read()).toMatchObject({ attempts: 1, bestPoints: 10 });
  edit('// mine, better');
  grade('b', 20);
  expect(read()).toMatchObject({ attempts: 2, bestPoints: 20 });
});
