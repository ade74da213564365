import { readFileSync } from 'node:fs';
import { join } from 'node:path';

interface Learner {
  readonly id: string;
  readonly exercises: readonly object[];
}

const exported = join(import.meta.dirname, 'class-of-december.json');
const { learners, ...rest } = JSON.parse(readFileSync(exported, 'utf8'));

/** That version wrote 0 where there is no grade: for Cleo's broken archive, and for Dan, whose work can be Hal's, whom the roster does not know. */
const withoutGrade = ['cleo', 'dan'];

/** The grades of the class in `class-of-december.db.gz`, as that version exported them, but blank where there are none. */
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
