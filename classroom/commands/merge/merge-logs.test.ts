import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { type LogEntry, mergeLogs, type Side } from './merge-logs.ts';

const marker = fc.nat(2);
const value = fc.constantFrom('a', 'b', null);
const mergeStep = fc.record({
  to: marker,
  from: marker,
  /** How many steps ago the copy was sent. */
  age: fc.nat(4),
  keep: fc.constantFrom<Side | undefined>('mine', 'theirs', undefined),
});

const latest = (log: readonly LogEntry[], subject: string) =>
  log.findLast((entry) => entry.subject === subject);

let nextId = 0;
const renew = (entry: Omit<LogEntry, 'id'>): LogEntry => ({ ...entry, id: `${nextId++}` });

function merge(mine: LogEntry[], theirs: LogEntry[], keep?: Side) {
  const { added, repeated, discarded, conflicts } = mergeLogs(mine, theirs, () => keep);
  const settlements = [...discarded.map((one) => ({ ...one, value: null })), ...repeated];
  return { log: [...mine, ...added, ...settlements.map(renew)], conflicts };
}

/** Runs random changes and merges between three markers. `checkMerge` returns the merged log. */
async function checkSequences(
  subjects: readonly Pick<LogEntry, 'subject' | 'parent'>[],
  checkMerge: (mine: LogEntry[], theirs: LogEntry[], keep?: Side) => LogEntry[],
): Promise<void> {
  const step = fc.oneof(
    fc.record({ to: marker, about: fc.constantFrom(...subjects), value }),
    mergeStep,
  );
  const property = fc.property(fc.array(step, { maxLength: 30, size: 'max' }), (steps) => {
    const states: LogEntry[][][] = [[[], [], []]];
    for (const next of steps) {
      const logs = states[0]!;
      const log =
        'from' in next
          ? checkMerge(logs[next.to]!, (states[next.age] ?? logs)[next.from]!, next.keep)
          : [...logs[next.to]!, renew({ ...next.about, value: next.value })];
      states.unshift(logs.with(next.to, log));
    }
  });
  await fc.assert(property, { numRuns: 300 });
}

it('loses nothing, revives nothing and converges in any sequence of changes and merges', async () => {
  const subjects = [{ subject: 'points' }, { subject: 'comment' }];
  await checkSequences(subjects, (mine, theirs, keep) => {
    const { log, conflicts } = merge(mine, theirs, keep);
    expect(merge(log, theirs)).toEqual({ log, conflicts });
    expect(merge(theirs, log).conflicts).toHaveLength(conflicts.length);
    for (const { subject } of subjects) {
      const [my, their, now] = [mine, theirs, log].map((one) => latest(one, subject));
      const conflict = merge(mine, theirs).conflicts.find((one) => one.mine[0] === my);
      if (conflict) expect(now!.value).toBe(conflict[keep ?? 'mine'][0]!.value);
      else if (!their || mine.includes(their)) expect(now).toBe(my);
      else {
        expect(now).toBe(their);
        if (my && my.value !== their.value) expect(theirs).toContain(my);
      }
      if (keep) expect(latest(merge(theirs, log).log, subject)?.value).toBe(now?.value);
    }
    return log;
  });
});

it("never lets one side's new value for a parent hide the other's for its child", async () => {
  const children = ['first', 'second'].map((subject) => ({ subject, parent: 'whole' }));
  const subjects = [{ subject: 'whole' }, ...children];
  const listValues = (log: LogEntry[]) =>
    subjects.map(({ subject }) => latest(log, subject)?.value ?? null);
  const isNewEntry = (log: LogEntry[], other: LogEntry[], { subject }: { subject: string }) => {
    const entry = latest(log, subject);
    return entry?.value && entry.value !== latest(other, subject)?.value && !other.includes(entry);
  };
  const wouldHide = (a: LogEntry[], b: LogEntry[]) =>
    isNewEntry(a, b, subjects[0]!) &&
    !listValues(b)[0] &&
    children.some((one) => isNewEntry(b, a, one));
  await checkSequences(subjects, (mine, theirs, keep) => {
    const { log, conflicts } = merge(mine, theirs, keep);
    if (wouldHide(mine, theirs) || wouldHide(theirs, mine)) {
      expect(conflicts).toHaveLength(keep ? 0 : 1);
      expect(listValues(log)).toEqual(listValues(keep === 'theirs' ? theirs : mine));
    }
    expect(merge(log, theirs)).toEqual({ log, conflicts });
    if (keep) expect(listValues(merge(theirs, log).log)).toEqual(listValues(log));
    return log;
  });
});
