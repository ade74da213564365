import { expect, it } from 'vitest';
import { printBriefly } from '../verdict/print-briefly.ts';
import { CallLog } from './call-log.ts';
import type { LoggedCall } from './logged-call.ts';
import { printCall } from './print-call.ts';
import type { Outcome } from './protocol.ts';
import { Tag, tagged, type Wire } from './wire.ts';

const names = {
  learners: () => 'store',
  suites: (id: number) => (id === 1 ? 'the callback' : undefined),
};
interface Told {
  readonly by?: LoggedCall['by'];
  readonly label?: string;
  readonly args?: Wire[];
  readonly outcome?: Outcome;
}
const print = ({ by = 'test', label = 'f', args, outcome }: Told) =>
  printCall(
    { by, label, args: args ? () => args : null, outcome: outcome ? () => outcome : null },
    printBriefly,
    names,
    360,
  );

it('a call reads as a person would write it', () => {
  const args = ['a', { rev: 2 }, tagged(Tag.undefined)];
  expect(print({ label: 'store.put', args, outcome: { value: [1] } })).toBe(
    'store.put("a", { rev: 2 }, undefined) -> [1]',
  );
});

it('a call that gives nothing shows no result, a property no brackets', () => {
  expect(print({ args: [], outcome: { value: tagged(Tag.undefined) } })).toBe('f()');
  expect(print({ label: 'store.size', outcome: { value: 3 } })).toBe('store.size -> 3');
  expect(print({ label: 'store.size =', args: [3] })).toBe('store.size = 3');
});

it('an error shows its name and message', () => {
  const threw = tagged(Tag.error, 'EtcdError', 'compacted', 'stack', {});
  expect(print({ args: [], outcome: { threw } })).toBe('f() -> threw EtcdError: compacted');
});

it('what stayed on the other side is shown by its name', () => {
  const args = [tagged(Tag.yours, 1), tagged(Tag.mine, 1, 'function', 'onEvent', [], [])];
  expect(print({ args })).toBe('f(store, function onEvent)');
  expect(print({ by: 'learner', label: 'notify', args: [tagged(Tag.yours, 1)] })).toBe(
    '  your code called notify(the callback)',
  );
});

it("something of the suite's own is shown by its name, if it has one", () => {
  const object = (id: number) => tagged(Tag.object, id, {}, ['write'], []);
  expect(print({ label: 'new Lessor', args: [object(1), object(2)] })).toBe(
    'new Lessor(the callback, {})',
  );
});

it('a call that gives nothing but methods shows no result', () => {
  const object = (data: object) => tagged(Tag.object, 2, { ...data }, ['put'], []);
  const write = { label: 'store.write', args: [] };
  expect(print({ ...write, outcome: { value: object({}) } })).toBe('store.write()');
  expect(print({ ...write, outcome: { value: object({ id: 7 }) } })).toBe(
    'store.write() -> { id: 7 }',
  );
});

it('what happens before an answer stands before the answer', () => {
  const args = ['a'];
  expect(print({ by: 'learner', label: 'txn', args })).toBe('  your code called txn("a")');
  expect(print({ by: 'meanwhile', label: 'store.put', args, outcome: { value: 3 } })).toBe(
    '    meanwhile store.put("a") -> 3',
  );
  expect(print({ by: 'answer', label: 'txn', outcome: { value: false } })).toBe(
    '    result of txn -> false',
  );
});

it('an answer of its own is not counted among the calls left out', () => {
  const log = new CallLog(({ label }) => label);
  const add = (by: 'learner' | 'answer') => log.add({ by, label: by, args: null, outcome: null });
  for (let i = 1; i <= 10; i++) for (const by of ['learner', 'answer'] as const) add(by);
  expect(log.read()[4]).toBe('... 4 more calls ...');
});

it('the first and the last calls of many are kept', () => {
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

it('of calls that were made at once as if one by one, those behind the wrong answer are not told', () => {
  const log = new CallLog(({ label }) => label);
  const call = (label: string): LoggedCall => ({ by: 'test', label, args: null, outcome: null });
  const addSteps = (lookedAt: number, ...labels: string[]) => {
    const steps = { size: labels.length, calls: () => labels.map(call), lookedAt };
    log.add({ ...call(''), steps });
  };
  addSteps(0, 'a', 'b', 'c');
  addSteps(1, 'd', 'e', 'f');
  expect(log.read()).toEqual(['a', 'b', 'c', 'd', 'e']);
  log.clear();
  addSteps(-1, 'a', 'b', 'c');
  expect(log.read(), 'The suite has not looked at any answer').toEqual(['a', 'b', 'c']);
  log.clear();
  addSteps(1, 'a', 'b', 'c');
  log.add(call('d'));
  expect(log.read(), 'The suite was content, and went on').toEqual(['a', 'b', 'c', 'd']);
});

it('the fewer the calls, the more is told of each; the most of the last one', () => {
  const log = new CallLog((_, room) => String(room));
  const add = () => log.add({ by: 'test', label: 'a.f', args: null, outcome: null });
  add();
  expect(log.read()).toEqual(['1600']);
  for (let calls = 2; calls <= 8; calls += 1) add();
  expect(log.read()).toEqual(['500 (7 times)', '1600']);
  for (let calls = 9; calls <= 20; calls += 1) add();
  expect(log.read()[0]).toBe('360 (4 times)');
});

it('a call whose values cannot be read is shown without them', () => {
  const log = new CallLog((call) => printCall(call, printBriefly, names, 360));
  log.add({ by: 'learner', label: 'notify', args: () => [tagged(99)], outcome: null });
  expect(log.read()).toEqual(['notify(...)']);
});

it('for a trace many are kept, and the short form stays what it was', () => {
  const log = new CallLog(({ label }) => label);
  log.keepMany();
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
