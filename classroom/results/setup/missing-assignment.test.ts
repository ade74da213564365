import { expect, it } from 'vitest';
import type { LearnerSubmissions } from '../../authors/attempts/class-submissions.ts';
import { assertNoAssignmentNamed } from './missing-assignment.ts';

/** Creates a student with an upload for each title. An empty title wasn't packed for anything. */
function createStudent(id: string, titles: readonly string[], path: string = id) {
  const attempts = titles.map((title) => ({
    path,
    contents: { titlesByFolder: new Map(title ? [['', title]] : []) },
  }));
  return { person: { id }, attempts } as unknown as LearnerSubmissions;
}

const ada = createStudent('ada', ['Week 1']);
const ben = createStudent('ben', ['']);

it.each([
  ['the only upload names one', [ada], '"Week 1" (1 of 1 submission)'],
  ['most uploads name one', [ada, ben, createStudent('cy', ['Week 1'])], '(2 of 3 submissions)'],
  ['the others submitted nothing', [ada, createStudent('cy', [])], '(1 of 1 submission)'],
  ['a student has packed for several', [createStudent('cy', ['A', 'B', 'C'])], '"C" (1 of 1'],
  ['the title is very long', [createStudent('cy', ['x'.repeat(99)])], `"${'x'.repeat(60)}" (`],
  ['its only student is called "learner"', [createStudent('learner', ['A'])], '1 of 1'],
])('stops a run without --assignment if %s', (_, learners, message) => {
  expect(() => assertNoAssignmentNamed(learners)).toThrow(message);
});

it.each([
  ['no one has submitted', []],
  ['no upload names an assignment', [ben]],
  ['only half of the uploads name one', [ada, ben]],
  ["that half is a team's", [ada, createStudent('cy', ['Week 1'], 'ada'), ben]],
  ['that half is one student who tried twice', [createStudent('cy', ['A', 'A']), ben]],
])('grades the whole course if %s', (_, learners) => {
  expect(() => assertNoAssignmentNamed(learners)).not.toThrow();
});
