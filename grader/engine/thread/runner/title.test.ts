import { expect, it } from 'vitest';
import { formatTitle } from './title.ts';

const long = 'x'.repeat(60);
const circular: Record<string, unknown> = {};
circular.self = circular;

const titles: readonly (readonly [template: string, ...items: unknown[]])[] = [
  ['%s and %s', 'a'],
  ['%s, %s, %s, %s', -0, 5n, null, Symbol('s')],
  ['%s, %s, %s', { a: 1, b: long }, new Date(0), Object.create(null)],
  ['%d, %d, %d', '12', 12n, Symbol('s')],
  ['%i, %i', '12.5 Pods', 12n],
  ['%f and %f', -0, 0.5],
  ['%j and %j', { a: [1, 'b'] }, circular],
  ['%o and %O', [1, 'b', new Map([[1, long]])], long],
  ['%c%x%', 1],
  ['%% of %s, which is 5%%', 'a', 'b', 'c'],
  ['%# and %$, but %%#', 1],
  ['$a.b, $a, $list, $none, $a.none.b', { a: { b: 'x' }, list: Array(40).fill(1) }],
  ['$0 and $1, not $a', 'x', long],
  ['$0 and $a', { a: long }],
  ['$', 1],
];

for (const [template, ...items] of titles)
  it.each([items])(template, (...args) => {
    expect(formatTitle(template, args, 0)).toBe(expect.getState().currentTestName);
  });
