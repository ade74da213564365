import fc from 'fast-check';
import { expect, it } from 'vitest';
import { type LogEntry, mergeLogs, type Side } from './merge-logs.ts';

const marker = fc.nat(2);
const subjects = ['points', 'comment'];
const step = fc.oneof(
  fc.record({
    to: marker,
    subject: fc.constantFrom(...subjects),
    value: fc.constantFrom('a', 'b', 'removed'),
  }),
  fc.record({
    to: marker,
    from: marker,
    /** How many steps ago the copy was sent. */
    age: fc.nat(4),
    keep: fc.constantFrom<Side | undefined>('mine', 'theirs', undefined),
  }),
);

const latest = (log: readonly LogEntry[], subject: string) =>
  log.findLast((entry) => entry.subject === subject);

it('loses nothing, revives nothing and converges in any sequence of changes and merges', () => {
  let nextId = 0;
  const merge = (mine: LogEntry[], theirs: LogEntry[], keep?: Side) => {
    const { added, repeated, conflicts } = mergeLogs(mine, theirs, () => keep);
    const log = [...mine, ...added, ...repeated.map((one) => ({ ...one, id: `${nextId++}` }))];
    return { log, conflicts };
  };
  const checkMerge = (mine: LogEntry[], theirs: LogEntry[], keep?: Side) => {
    const { log, conflicts } = merge(mine, theirs, keep);
    expect(merge(log, theirs)).toEqual({ log, conflicts });
    expect(merge(theirs, log).conflicts).toHaveLength(conflicts.length);
    for (const subject of subjects) {
      const [my, their, now] = [mine, theirs, log].map((one) => latest(one, subject));
      const conflict = merge(mine, theirs).conflicts.find((one) => one.mine === my);
      if (conflict) expect(now!.value).toBe(conflict[keep ?? 'mine'].value);
      else if (!their || mine.includes(their)) expect(now).toBe(my);
      else {
        expect(now).toBe(their);
        if (my && my.value !== their.value) expect(theirs).toContain(my);
      }
      if (keep) expect(latest(merge(theirs, log).log, subject)?.value).toBe(now?.value);
    }
    return log;
  };
  const property = fc.property(fc.array(step, { maxLength: 30, size: 'max' }), (steps) => {
    const states: LogEntry[][][] = [[[], [], []]];
    for (const next of steps) {
      const logs = states[0]!;
      const log =
        'from' in next
          ? checkMerge(logs[next.to]!, (states[next.age] ?? logs)[next.from]!, next.keep)
          : [...logs[next.to]!, { ...next, id: `${nextId++}` }];
      states.unshift(logs.with(next.to, log));
    }
  });
  fc.assert(property, { numRuns: 300 });
});
