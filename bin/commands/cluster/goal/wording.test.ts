import { expect, it } from 'vitest';
import { type OutageStatus, readGoals } from '../../../../cluster/index.ts';
import { courseRoot } from '../../../../grader/index.ts';
import { describeOutage } from './outage-wording.ts';
import { formatGoalReached, formatMissing, formatModelSolution } from './wording.ts';

it('prints only the lines of a checklist that have changed', () => {
  const before = 'No Pod.\n○ Pods\n○ Service';
  expect(formatMissing(before)).toBe(`Not yet: ${before}\n`);
  expect(formatMissing('No Service.\n✓ Pods\n○ Service', before)).toBe(
    'Not yet: No Service.\n✓ Pods\n',
  );
});

it('reports restored service and a running test as progress, and a failed test as missing', () => {
  const format = (status: OutageStatus) => formatMissing(describeOutage(status, 'Go.')!);
  const prevent = { stage: 'prevent', challenge: 'Survive.', failure: undefined } as const;
  expect(format(prevent)).toBe('✓ First stage complete: you restored service.\nSurvive.\nGo.\n');
  expect(format({ stage: 'trial', progress: 'Flooding' })).not.toContain('Not yet');
  expect(format({ ...prevent, failure: 'It sank.' })).toMatch(/^Not yet: The last test failed/);
});

it('offers the model solution once a goal is reached', () => {
  const bank = readGoals(courseRoot).find(({ name }) => name === 'bank')!;
  expect(formatGoalReached(bank, '')).toContain('npx course cluster goal bank --solution');
  expect(formatModelSolution(bank)).toContain('kind: NetworkPolicy');
});
