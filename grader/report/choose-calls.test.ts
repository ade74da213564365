import { expect, it } from 'vitest';
import { chooseCalls } from './choose-calls.ts';

const long = 'x'.repeat(270);

it('keeps all calls if they are few and short', () => {
  const calls = ['new Store()', 'store.put("a")', 'store.size -> 1'];
  expect(chooseCalls(calls)).toEqual(calls);
  expect(chooseCalls([])).toEqual([]);
});

it("always keeps the test's last call, then as many earlier ones as fit", () => {
  expect(chooseCalls([`f(${long})`, 'g()', `h(${long})`])).toEqual([1, 'g()', `h(${long})`]);
  const longest = `h(${long}${long})`;
  expect(chooseCalls([`f(${long})`, 'g()', longest])).toEqual([1, 'g()', longest]);
});

it("keeps the most recent calls made by the learner's code", () => {
  const learnerCall = (name: string) => `  your code called ${name}(${long})`;
  expect(
    chooseCalls(['f()', 'poll()', learnerCall('a'), learnerCall('b'), learnerCall('c')]),
  ).toEqual(['f()', 'poll()', 2, learnerCall('c')]);
});

it("drops long results before it drops the test's earlier calls", () => {
  const nested = `  your code called store.changes(2) -> [${long}]`;
  const calls = [
    'watch("a") -> 1',
    `drain(1) -> [${long}]`,
    nested,
    'put("a")',
    'drain(1)',
    nested,
  ];
  expect(chooseCalls(calls)).toEqual([
    'watch("a") -> 1',
    `drain(1) -> [${long}]`,
    '  your code called store.changes(2) -> ...',
    'put("a")',
    'drain(1)',
    '  your code called store.changes(2) -> ...',
  ]);
});

it('drops the result of a multi-line call but keeps its arguments', () => {
  const result = ['  -> [', ...Array(9).fill('    { to: 2 },')].join('\n');
  expect(chooseCalls([`step(message)\n  message: "a"\n${result}`, 'tick()'])).toEqual([
    'step(message) -> ...\n  message: "a"',
    'tick()',
  ]);
});

it('includes previously omitted calls in the count', () => {
  const calls = [`f(${long})`, '... 8 more calls ...', `g(${long}${long})`];
  expect(chooseCalls(calls)).toEqual([9, calls[2]]);
  const short = ['f()', '... 8 more calls ...', 'g()'];
  expect(chooseCalls(short)).toEqual(short);
  expect(chooseCalls([`f(${long.repeat(3)})`, ...short.slice(1)])).toEqual([9, 'g()']);
});
