import { expect, it } from 'vitest';
import { chooseCalls } from './choose-calls.ts';

const choose = (did: string[], maxRows = 10) => chooseCalls({ did }, { maxRows });
const long = 'x'.repeat(270);

it('keeps all calls if they are few and short', () => {
  const calls = ['new Store()', 'store.put("a")', 'store.size -> 1'];
  expect(choose(calls)).toEqual(calls);
  expect(choose([])).toEqual([]);
});

it("always keeps the test's last call, then as many earlier ones as fit", () => {
  expect(choose([`f(${long})`, 'g()', `h(${long})`])).toEqual([1, 'g()', `h(${long})`]);
  const longest = `h(${long}${long})`;
  expect(chooseCalls({ did: [`f(${long})`, 'g()', longest] })).toEqual([1, 'g()', longest]);
});

it("keeps the most recent calls made by the learner's code", () => {
  const learnerCall = (name: string) => `  your code called ${name}(${long})`;
  expect(choose(['f()', 'poll()', learnerCall('a'), learnerCall('b'), learnerCall('c')])).toEqual([
    'f()',
    'poll()',
    2,
    learnerCall('c'),
  ]);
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
  expect(choose(calls, 12)).toEqual([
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
  expect(choose([`step(message)\n  message: "a"\n${result}`, 'tick()'])).toEqual([
    'step(message) -> ...\n  message: "a"',
    'tick()',
  ]);
});

it('includes previously omitted calls in the count', () => {
  const calls = [`f(${long})`, '... 8 more calls ...', `g(${long}${long})`];
  expect(choose(calls)).toEqual([9, calls[2]]);
  const short = ['f()', '... 8 more calls ...', 'g()'];
  expect(choose(short)).toEqual(short);
  expect(choose([`f(${long.repeat(3)})`, ...short.slice(1)])).toEqual([9, 'g()']);
});

const puts = [...'abcdef'].map((key) => `s.put("${key}")`);

it('prefers a call that mentions a key of the failing call or of the difference', () => {
  expect(choose([...puts, 's.get("b") -> 1'], 4)).toEqual([puts[0], puts[1], 4, 's.get("b") -> 1']);
  const differences = [{ at: '[2]', expected: '"c"', received: null }];
  expect(chooseCalls({ did: [...puts, 's.keys()'], differences }, { maxRows: 4 })).toEqual([
    2,
    puts[2],
    3,
    's.keys()',
  ]);
});

it('keeps an earlier error with the call that led to it', () => {
  const threw = '  your code called update("pods",\n    Pod a (ready: true)) -> threw Error: no';
  expect(choose(['s.sync()', threw, ...puts], 4)).toEqual([
    's.sync()',
    '  your code called update("pods", ...) -> threw Error: no',
    5,
    puts[5],
  ]);
});

it('keeps the compared call rather than the last one', () => {
  const compared = 's.step() -> [] (the compared call)';
  expect(choose([compared, ...puts], 2)).toEqual([compared, 6]);
});

it('keeps the count of a repeated call whose result it drops', () => {
  expect(choose([`f() -> ${long} (3 times)`, 'g()'], 2)).toEqual(['f() -> ... (3 times)', 'g()']);
});

it("fits a suite's prose into every budget", () => {
  const did = [...'abcdef'].flatMap((name) => [`A user creates ${name}.`, '  Nothing happens.']);
  for (let maxRows = 3; maxRows <= did.length; maxRows++) {
    expect(choose(did, maxRows).length).toBeLessThanOrEqual(maxRows);
    expect(choose(did, maxRows).slice(-2)).toEqual(did.slice(-2));
  }
});

it('keeps a short result when it drops the arguments', () => {
  const txn = `  your code called txn(request)\n    request: ${long}\n    -> { succeeded: false }`;
  expect(choose(['create()', txn], 3)).toEqual([
    'create()',
    '  your code called txn(...) -> { succeeded: false }',
  ]);
});

it("shows only the last of a plain function's calls, unless the file keeps state", () => {
  const test = { did: ['fits(1) -> true', 'fits(2) -> true'], compared: 'the result of fits' };
  expect(chooseCalls(test)).toEqual(['fits(2) -> true']);
  expect(chooseCalls({ ...test, message: 'Your file remembers state.' })).toEqual(test.did);
  expect(chooseCalls({ ...test, compared: 'the two results' })).toEqual(test.did);
});

const request = (call: string) => `  your code called ${call}`;
const afterAnError = [
  'sync() -> false',
  request('client.get("nodes") -> threw Error: not found'),
  'sync() -> true',
  request('client.create("nodes") -> 1'),
  request('clock.now() -> 5'),
  request('clock.now() -> 6'),
  request('client.update("nodes") -> 2'),
];

it("prefers the failing call's requests to one that failed in an earlier call", () => {
  expect(choose(afterAnError, 5)).toEqual([2, ...afterAnError.slice(2, 4), 2, afterAnError[6]]);
});

it('keeps the request that the received value names', () => {
  const differences = [{ at: '', expected: '["update nodes"]', received: '["create nodes"]' }];
  expect(chooseCalls({ did: afterAnError, differences }, { maxRows: 4 })).toContain(
    afterAnError[3],
  );
});
