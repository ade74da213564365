import { expect, it } from 'vitest';
import { formatTitle } from './title.ts';

const long = 'x'.repeat(60);
const circular: Record<string, unknown> = {};
circular.self = circular;

const titles: readonly (readonly [template: string, ...items: unknown[]])[] = [
  ['%s and %s', 'a'],
  ['%s, %s, %s, %s', -0, 5n, null, Symbol('s')],
  ['%s, %s, %s', { a: 1, b: 'x' }, new Date(0), Object.create(null)],
  ['%d, %d, %d', '12', 12n, Symbol('s')],
  ['%i, %i', '12.5 Pods', 12n],
  ['%f and %f', -0, 0.5],
  ['%j and %j', { a: [1, 'b'] }, circular],
  ['%c%x%', 1],
  ['%% of %s, which is 5%%', 'a', 'b', 'c'],
  ['%# and %$, but %%#', 1],
  ['%o and %O', [1, 'b'], 'x'],
  ['$a.b, $a, $none, $a.none.b', { a: { b: 1 } }],
  ['$0 and $1, not $a', 1, [2]],
  ['$', 1],
];

for (const [template, ...items] of titles)
  it.each([items])(template, (...args) => {
    expect(formatTitle(template, args, 0)).toBe(expect.getState().currentTestName);
  });

// Vitest 5 prints these values differently, but the ids in answer keys and results must stay valid.
it.each<[template: string, items: unknown[], title: string]>([
  ['%s', [{ a: 1, b: long }], `{ a: 1, b: '${long}' }`],
  [
    '%o and %O',
    [[1, 'b', new Map([[1, long]])], long],
    `[ 1, 'b', Map{ 1 => '${long}' } ] and '${long}'`,
  ],
  ['5%%', [new Set([1])], '5% Set{ 1 }'],
  [
    '$a.b, $a, $list',
    [{ a: { b: 'x' }, list: Array(40).fill(1) }],
    "'x', { b: 'x' }, [ 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, …(30) ]",
  ],
  ['$0 and $1, not $a', ['x', long], `'x' and '${'x'.repeat(37)}…', not $a`],
  ['$0 and $a', [{ a: long }], `{ Object (a) } and '${'x'.repeat(37)}…'`],
])('keeps the title that vitest 4 made from %j', (template, items, title) => {
  expect(formatTitle(template, items, 0)).toBe(title);
});
