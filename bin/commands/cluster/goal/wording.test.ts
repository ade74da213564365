import { expect, it } from 'vitest';
import { readGoals } from '../../../../cluster/index.ts';
import { courseRoot } from '../../../../grader/index.ts';
import { formatGoalReached, formatMissing, formatModelSolution } from './wording.ts';

it('prints only the lines of a checklist that have changed', () => {
  const before = 'No Pod.\n○ Pods\n○ Service';
  expect(formatMissing(before)).toBe(`Not yet: ${before}\n`);
  expect(formatMissing('No Service.\n✓ Pods\n○ Service', before)).toBe(
    'Not yet: No Service.\n✓ Pods\n',
  );
});

it('offers the model solution once a goal is reached', () => {
  const bank = readGoals(courseRoot).find(({ name }) => name === 'bank')!;
  expect(formatGoalReached(bank, '')).toContain('npx course cluster goal bank --solution');
  expect(formatModelSolution(bank)).toContain('kind: NetworkPolicy');
});
