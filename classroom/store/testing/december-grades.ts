import { readFileSync } from 'node:fs';
import { join } from 'node:path';

interface Learner {
  readonly id: string;
  readonly exercises: readonly object[];
}

const exportPath = join(import.meta.dirname, 'class-of-december.json');
const { learners, ...rest } = JSON.parse(readFileSync(exportPath, 'utf8'));

/**
 * The old version exported 0 where there's no grade: for Cleo's broken archive, and for Dan, whose
 * work may be the entry of Hal, who isn't on the roster.
 */
const withoutGrade = ['cleo', 'dan'];

/**
 * The expected grades of the old class in `class-of-december.db.gz`: its original export, but with
 * null where there's no grade.
 */
export const decemberGrades = {
  ...rest,
  learners: learners.map((learner: Learner) =>
    withoutGrade.includes(learner.id) ? withoutPoints(learner) : learner,
  ),
};

function withoutPoints(learner: Learner): object {
  const exercises = learner.exercises.map((one) => ({ ...one, points: null, earned: null }));
  return { ...learner, total: null, exercises };
}
