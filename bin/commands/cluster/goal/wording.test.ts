import { expect, it } from 'vitest';
import { readGoals } from '../../../../cluster/index.ts';
import { courseRoot } from '../../../../grader/index.ts';
import { missingText, reachedText, solutionText } from './wording.ts';

it('prints only the lines of a checklist that have changed', () => {
  const before = 'No Pod.\n○ Pods\n○ Service';
  expect(missingText(before)).toBe(`Not yet: ${before}\n`);
  expect(missingText('No Service.\n✓ Pods\n○ Service', before)).toBe(
    'Not yet: No Service.\n✓ Pods\n',
  );
});

it('offers the model solution once a goal is reached', () => {
  const bank = readGoals(courseRoot).find(({ name }) => name === 'bank')!;
  expect(reachedText(bank, '')).toContain('npx course cluster goal bank --solution');
  expect(solutionText(bank)).toContain('kind: NetworkPolicy');
});
