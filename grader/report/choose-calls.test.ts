import { expect, it } from 'vitest';
import { chooseCalls } from './choose-calls.ts';

const long = 'x'.repeat(270);

it('few short calls are all told', () => {
  const did = ['new Store()', 'store.put("a")', 'store.size -> 1'];
  expect(chooseCalls(did)).toEqual(did);
  expect(chooseCalls([])).toEqual([]);
});

it('the last call of the test is always told, then what leads to it as far as there is room', () => {
  expect(chooseCalls([`f(${long})`, 'g()', `h(${long})`])).toEqual([1, 'g()', `h(${long})`]);
  const longest = `h(${long}${long})`;
  expect(chooseCalls([`f(${long})`, 'g()', longest])).toEqual([1, 'g()', longest]);
});

it('of many calls by the learner’s code the last ones are told', () => {
  const own = (name: string) => `  your code called ${name}(${long})`;
  expect(chooseCalls(['f()', 'poll()', own('a'), own('b'), own('c')])).toEqual([
    'f()',
    'poll()',
    2,
    own('c'),
  ]);
});

it('long answers give way to what the test did before', () => {
  const inside = `  your code called store.changes(2) -> [${long}]`;
  const did = ['watch("a") -> 1', `drain(1) -> [${long}]`, inside, 'put("a")', 'drain(1)', inside];
  expect(chooseCalls(did)).toEqual([
    'watch("a") -> 1',
    `drain(1) -> [${long}]`,
    '  your code called store.changes(2) -> ...',
    'put("a")',
    'drain(1)',
    '  your code called store.changes(2) -> ...',
  ]);
});

it('of a call of several lines, the answer gives way and the arguments stay', () => {
  const answer = ['  -> [', ...Array(9).fill('    { to: 2 },')].join('\n');
  expect(chooseCalls([`step(message)\n  message: "a"\n${answer}`, 'tick()'])).toEqual([
    'step(message) -> ...\n  message: "a"',
    'tick()',
  ]);
});

it('calls that were left out before are counted', () => {
  const did = [`f(${long})`, '... 8 more calls ...', `g(${long}${long})`];
  expect(chooseCalls(did)).toEqual([9, did[2]]);
  const short = ['f()', '... 8 more calls ...', 'g()'];
  expect(chooseCalls(short)).toEqual(short);
  expect(chooseCalls([`f(${long.repeat(3)})`, ...short.slice(1)])).toEqual([9, 'g()']);
});
