import { expect, it } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot, type ResultRecord } from '../../grader/index.ts';
import { scoreAssignment } from './assignment-status.ts';

const exercise = readCatalog(courseRoot).find(({ id }) => id === 'scheduler/taints-tolerations')!;
const tests = Object.keys(exercise.points).flatMap((group) => [
  { group, status: 'passed' },
  { group, status: group === 'Score' ? 'failed' : 'passed' },
]);
const groups = Object.entries(exercise.points).map(([group, worth]) => ({
  group,
  worth,
  earned: group === 'Score' ? worth / 2 : worth,
}));
const record = { exercise: exercise.id, tests, groups } as unknown as ResultRecord;

it.each([
  ['tests', 9],
  ['steps', 8],
  ['exercises', 0],
] as const)('scores one failing test as the class would when counting %s', (count, earned) => {
  const assignment = { count, exercises: [{ exercise, points: 10 }] };
  expect(scoreAssignment(assignment, () => record)).toMatchObject({ earned, worth: 10 });
});
