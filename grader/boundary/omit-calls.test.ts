import { describe, expect, it } from 'vitest';
import { CallLog } from './call-log.ts';
import type { LoggedCall } from './logged-call.ts';
import { Tag, tagged, type Wire } from './wire.ts';

const call = (by: LoggedCall['by'], label: string, arg: Wire = 0, value: Wire = 0): LoggedCall => ({
  by,
  label,
  args: () => [arg],
  outcome: () => ({ value }),
});

function createLog(calls: readonly LoggedCall[]): CallLog {
  const log = new CallLog(({ label, args }) => `${label} ${JSON.stringify(args?.())}`);
  for (const entry of calls) log.add(entry);
  return log;
}

it("shows the test's last call, however many callbacks it triggers", () => {
  const before = Array.from({ length: 6 }, (_, i) => call('test', 'hub.watch', i));
  const callbacks = Array.from({ length: 100 }, (_, i) => call('learner', 'get', i));
  const lines = createLog([...before, call('test', 'hub.sync'), ...callbacks]).read();
  expect(lines.slice(4, 8)).toEqual([
    '... 2 more calls ...',
    'hub.sync [0]',
    '... 92 more calls ...',
    'get [92]',
  ]);
});

it('shows the callbacks of earlier calls only in the trace', () => {
  const log = createLog(
    [1, 2].flatMap((i) => [call('test', 'a.sync', i), call('learner', 'get', i)]),
  );
  expect(log.read()).toEqual(['a.sync [1]', 'a.sync [2]', 'get [2]']);
  expect(log.readAll()).toHaveLength(4);
  log.add(call('test', 'a.size'));
  expect(log.read(), 'Earlier callbacks may explain a method result').toContain('get [2]');
  log.add(call('test', 'parse'));
  expect(log.read()).not.toContain('get [2]');
});

it('collapses identical earlier calls into a count', () => {
  const ticks = Array.from({ length: 4 }, () => call('test', 'node.tick'));
  expect(createLog(ticks).read()).toEqual(['node.tick [0] (3 times)', 'node.tick [0]']);
});

it("doesn't collapse calls that differ in their object, result or callbacks", () => {
  const tick = () => call('test', 'node.tick');
  const read = (...calls: LoggedCall[]) =>
    createLog([...calls, tick(), call('learner', 'now')])
      .read()
      .join();
  expect(read(tick(), { ...tick(), target: { ref: 2 } })).not.toContain('times');
  expect(read(tick(), call('test', 'node.tick', 0, 1))).not.toContain('times');
  const send = (to: number) => [tick(), call('learner', 'send', to)];
  expect(read(...send(1), ...send(2))).not.toContain('times');
  expect(read(...send(1), ...send(1))).toContain('(2 times)');
});

const puts = (length: number) => Array.from({ length }, (_, i) => call('test', 's.put', `k${i}`));

it('keeps a callback that threw long ago, with its caller', () => {
  const failed = [call('test', 's.sync'), { ...call('learner', 'update'), threw: true }];
  expect(
    createLog([...puts(10), ...failed, ...puts(500)])
      .read()
      .slice(4, 8),
  ).toEqual(['... 6 more calls ...', 's.sync [0]', 'update [0]', '... 492 more calls ...']);
});

it("keeps an earlier call that has the last call's key", () => {
  expect(createLog([...puts(30), call('test', 's.get', 'k9')]).read()).toContain('s.put ["k9"]');
});

it('ends a batch at the call whose result was compared', () => {
  const calls = puts(6).map((each) => ({ ...each, returned: {} }));
  const batch = { size: 6, calls: () => calls, lastReadIndex: 5 };
  const focus = {
    highlights: new Set<string>(),
    getWrongIndexes: () => [],
    subject: calls[1]!.returned,
  };
  expect(createLog([{ ...call('test', 'batch'), batch }]).read(focus)).toEqual([
    's.put ["k0"]',
    's.put ["k1"]',
  ]);
});

it('names an object after the field that it was passed in', () => {
  const parts = { clock: tagged(Tag.object, 3, {}, ['now'], []) };
  const log = createLog([call('test', 'f', parts), { ...call('learner', 'now'), target: 3 }]);
  expect(log.read().at(-1)).toBe('clock.now [0]');
});

describe('repeated calls to one function', () => {
  const read = (results: Wire[], expected: unknown, actual: unknown, arg?: Wire) =>
    createLog(results.map((result, i) => call('test', 'f', arg ?? i, result))).read({
      highlights: new Set(),
      getWrongIndexes: () => [1],
      compared: { expected, actual },
    });

  it('shows only the call that returned the compared value', () => {
    expect(read([true, true, false], true, false)).toEqual(['f [2]']);
    expect(read([{ setLabel: 'a' }, { setLabel: 'b' }], 'c', 'b')).toEqual(['f [1]']);
  });

  it('shows only the wrong call when several were compared at once', () => {
    expect(read([1, 5, 3], [1, 2, 3], [1, 5, 3])).toEqual(['f [1]']);
  });

  it('shows all calls when an earlier one may matter', () => {
    expect(read([1, 2], 3, 1), 'An earlier call returned the actual value').toHaveLength(2);
    expect(read([[1], [2]], [1], [2]), 'An earlier call returned the expected value').toHaveLength(
      2,
    );
    expect(
      read([1, 2], 3, 2, tagged(Tag.receiverRef, 1)),
      'The calls received a stateful object',
    ).toHaveLength(2);
  });
});
