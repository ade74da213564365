import { expect, it } from 'vitest';
import type { Entry } from './message.ts';
import { RaftLog } from './raft-log.ts';

function entriesFrom(first: number, ...terms: number[]): Entry[] {
  return terms.map((term, i) => ({ index: first + i, term, data: `${first + i} of ${term}` }));
}

function logOf(...terms: number[]): RaftLog {
  return new RaftLog({ entries: entriesFrom(1, ...terms), commit: 0, applied: 0 });
}

it('starts out empty', () => {
  const log = new RaftLog();
  expect([log.lastIndex, log.commit, log.termAt(0), log.termAt(1)]).toEqual([0, 0, 0, undefined]);
  expect([log.entriesFrom(1), log.takeCommitted()]).toEqual([[], []]);
});

it('returns each committed but unapplied entry once after a restart', () => {
  const entries = entriesFrom(1, 1, 1, 2, 2);
  const log = new RaftLog({ entries, commit: 3, applied: 1 });
  expect(log.takeCommitted()).toEqual(entries.slice(1, 3));
  expect(log.takeCommitted()).toEqual([]);
  log.append(3, 'x');
  expect([log.termAt(5), entries.length]).toEqual([3, 4]);
});

it('replaceFrom truncates the log at the first new entry', () => {
  const log = logOf(1, 2, 2, 2);
  log.replaceFrom(entriesFrom(2, 3));
  expect(log.entriesFrom(1)).toEqual([...entriesFrom(1, 1), ...entriesFrom(2, 3)]);
  log.replaceFrom([]);
  expect(log.lastIndex).toBe(2);
});

it('never moves the commit index backward', () => {
  const log = logOf(1, 1);
  log.commitTo(2);
  log.commitTo(1);
  expect(log.commit).toBe(2);
});

it('lastUpTo finds the last entry that could match another log', () => {
  const log = logOf(1, 2, 2, 4, 4);
  expect([log.lastUpTo(9, 4), log.lastUpTo(5, 3), log.lastUpTo(2, 4)]).toEqual([5, 3, 2]);
  expect([log.lastUpTo(5, 0), new RaftLog().lastUpTo(4, 3)]).toEqual([0, 0]);
});
