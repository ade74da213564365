import { expect, it } from 'vitest';
import type { Penalties, Penalty } from '../../../classroom/index.ts';
import { formatPenalties } from './print-penalties.ts';

function makePenalties(count: number): Penalties {
  const make = (reason: string, detail = ''): Penalty[] =>
    Array.from({ length: count }, (_, index) => {
      return {
        learner: { id: `s${index}`, name: `s${index}` } as Penalty['learner'],
        reason,
        detail,
      };
    });
  const cost = { lost: 2, cost: '2 of 10 points (20%)', deadline: 'on Monday' };
  return {
    late: make('Based on a commit time', 'On Wednesday').map((one) => ({ ...one, ...cost })),
    lowered: [],
    zero: [...make('Nothing submitted'), ...make('Set manually', 'Two\nlines')],
    ungraded: [],
  };
}

it('lists every student in a small class', () => {
  const text = formatPenalties(makePenalties(4)).join('\n');
  expect(text).toContain(
    '    s3: lost 2 of 10 points (20%)\n      On Wednesday\n      Due on Monday\n',
  );
  expect(text).toContain('  Nothing submitted:\n    s0, s1, s2, s3\n');
  expect(text).toContain('s3: Two lines');
  expect(text).not.toMatch(/more|No grade/);
});

it('shows every reason and count for a large class without adding lines', () => {
  const lines = formatPenalties(makePenalties(300));
  expect(lines).toHaveLength(formatPenalties(makePenalties(11)).length);
  expect(lines.join('\n')).toMatch(
    /\(300 students\).*s0: lost.*s3 and 296 more.*s2 and 297 more.*Set manually \(300\)/s,
  );
});
