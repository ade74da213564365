import { expect, it } from 'vitest';
import { printBriefly } from '../verdict/print-briefly.ts';
import { CallLog } from './call-log.ts';
import { formatLoggedCall } from './format-logged-call.ts';
import type { LoggedCall } from './logged-call.ts';
import type { Outcome } from './protocol.ts';
import { Tag, tagged, type Wire } from './wire.ts';

const names = {
  getLearnerName: () => 'store',
  getSuiteName: (id: number) => (id === 1 ? 'the callback' : undefined),
};
interface TestCall {
  readonly by?: LoggedCall['by'];
  readonly label?: string;
  readonly args?: Wire[];
  readonly outcome?: Outcome;
}
const print = ({ by = 'test', label = 'f', args, outcome }: TestCall) =>
  formatLoggedCall(
    { by, label, args: args ? () => args : null, outcome: outcome ? () => outcome : null },
    printBriefly,
    names,
    360,
  );

it('formats a call like source code, followed by its result', () => {
  const args = ['a', { rev: 2 }, tagged(Tag.undefined)];
  expect(print({ label: 'store.put', args, outcome: { value: [1] } })).toBe(
    'store.put("a", { rev: 2 }, undefined) -> [1]',
  );
});

it('omits an undefined result, and the parentheses for a property', () => {
  expect(print({ args: [], outcome: { value: tagged(Tag.undefined) } })).toBe('f()');
  expect(print({ label: 'store.size', outcome: { value: 3 } })).toBe('store.size -> 3');
  expect(print({ label: 'store.size =', args: [3] })).toBe('store.size = 3');
});

it('shows the name and message of a thrown error', () => {
  const threw = tagged(Tag.error, 'EtcdError', 'compacted', 'stack', {});
  expect(print({ args: [], outcome: { threw } })).toBe('f() -> threw EtcdError: compacted');
});

it('shows remote objects and functions by name', () => {
  const args = [
    tagged(Tag.receiverRef, 1),
    tagged(Tag.senderRef, 1, 'function', 'onEvent', [], []),
  ];
  expect(print({ args })).toBe('f(store, function onEvent)');
  expect(print({ by: 'learner', label: 'notify', args: [tagged(Tag.receiverRef, 1)] })).toBe(
    '  your code called notify(the callback)',
  );
});

it('shows an object from the suite by its name, if it has one', () => {
  const object = (id: number) => tagged(Tag.object, id, {}, ['write'], []);
  expect(print({ label: 'new Lessor', args: [object(1), object(2)] })).toBe(
    'new Lessor(the callback, { write() })',
  );
});

it('omits a result that has only methods', () => {
  const object = (data: object) => tagged(Tag.object, 2, { ...data }, ['put'], []);
  const write = { label: 'store.write', args: [] };
  expect(print({ ...write, outcome: { value: object({}) } })).toBe('store.write()');
  expect(print({ ...write, outcome: { value: object({ id: 7 }) } })).toBe(
    'store.write() -> { id: 7 }',
  );
});

it('indents a callback, the calls made during it, and its result', () => {
  const args = ['a'];
  expect(print({ by: 'learner', label: 'txn', args })).toBe('  your code called txn("a")');
  expect(print({ by: 'meanwhile', label: 'store.put', args, outcome: { value: 3 } })).toBe(
    '    meanwhile store.put("a") -> 3',
  );
  expect(print({ by: 'answer', label: 'txn', outcome: { value: false } })).toBe(
    '    result of txn -> false',
  );
});

it("doesn't count a callback's result line as an omitted call", () => {
  const log = new CallLog(({ label }) => label);
  const add = (by: 'learner' | 'answer') => log.add({ by, label: by, args: null, outcome: null });
  for (let i = 1; i <= 10; i++) {
    for (const by of ['learner', 'answer'] as const) add(by);
  }
  expect(log.read()[4]).toBe('... 4 more calls ...');
});

it('keeps only the first and last calls of a long log', () => {
  const log = new CallLog(({ label }) => label);
  for (let i = 1; i <= 20; i++) log.add({ by: 'test', label: `${i}`, args: null, outcome: null });
  expect(log.read()).toEqual([
    '1',
    '2',
    '3',
    '4',
    '... 8 more calls ...',
    '13',
    '14',
    '15',
    '16',
    '17',
    '18',
    '19',
    '20',
  ]);
  log.clear();
  expect(log.read()).toEqual([]);
});

it('omits batched calls after the last result that the suite read', () => {
  const log = new CallLog(({ label }) => label);
  const call = (label: string): LoggedCall => ({ by: 'test', label, args: null, outcome: null });
  const addSteps = (lastReadIndex: number, ...labels: string[]) => {
    const steps = { size: labels.length, calls: () => labels.map(call), lastReadIndex };
    log.add({ ...call(''), steps });
  };
  addSteps(0, 'a', 'b', 'c');
  addSteps(1, 'd', 'e', 'f');
  expect(log.read()).toEqual(['a', 'b', 'c', 'd', 'e']);
  log.clear();
  addSteps(-1, 'a', 'b', 'c');
  expect(log.read(), 'The suite read no result').toEqual(['a', 'b', 'c']);
  log.clear();
  addSteps(1, 'a', 'b', 'c');
  log.add(call('d'));
  expect(log.read(), 'The test continued after the batch').toEqual(['a', 'b', 'c', 'd']);
});

it('gives each call more characters when there are fewer calls, and the last call the most', () => {
  const log = new CallLog((_, maxChars) => String(maxChars));
  const add = () => log.add({ by: 'test', label: 'a.f', args: null, outcome: null });
  add();
  expect(log.read()).toEqual(['1600']);
  for (let calls = 2; calls <= 8; calls += 1) add();
  expect(log.read()).toEqual(['500 (7 times)', '1600']);
  for (let calls = 9; calls <= 20; calls += 1) add();
  expect(log.read()[0]).toBe('360 (4 times)');
});

it("shows a call without its values if they can't be decoded", () => {
  const log = new CallLog((call) => formatLoggedCall(call, printBriefly, names, 360));
  log.add({ by: 'learner', label: 'notify', args: () => [tagged(99)], outcome: null });
  expect(log.read()).toEqual(['notify(...)']);
});

it('keeps many calls for a trace without changing the short form', () => {
  const log = new CallLog(({ label }) => label);
  log.enableTrace();
  const add = (label: string) => log.add({ by: 'test', label, args: null, outcome: null });
  for (let number = 1; number <= 20; number += 1) add(String(number));
  expect(log.readAll()).toHaveLength(20);
  expect(log.read()).toEqual([
    '1',
    '2',
    '3',
    '4',
    '... 8 more calls ...',
    '13',
    '14',
    '15',
    '16',
    '17',
    '18',
    '19',
    '20',
  ]);
  for (let number = 21; number <= 410; number += 1) add(String(number));
  expect(log.readAll().slice(3, 6)).toEqual(['4', '... 10 more calls ...', '15']);
  expect(log.read()[4]).toBe('... 398 more calls ...');
});
