import { type ManualClock, manualClock } from 'course/kit';
import { beforeEach, describe, expect, it } from 'vitest';
import { Compactor, keepHistoryKey } from './compactor.ts';
import type { EtcdCluster } from './etcd-cluster.ts';
import { createReferenceEtcd } from './testing/reference-etcd.ts';

let clock: ManualClock;
let etcd: EtcdCluster;
beforeEach(() => {
  clock = manualClock();
  etcd = createReferenceEtcd(clock);
});

/** Advances the clock with one write per minute. Returns the revisions of the writes. */
function advanceMinutes(minutes: number, ...compactors: Compactor[]): number[] {
  return Array.from({ length: minutes }, () => {
    clock.advance(60_000);
    for (const compactor of compactors) compactor.turn();
    return etcd.put('a', 'x').revision;
  });
}

function canRead(revision: number): boolean {
  try {
    return etcd.range('a', { revision }).count === 1;
  } catch {
    return false;
  }
}

describe('Compactor', () => {
  it('keeps five to ten minutes of history', () => {
    const compactor = new Compactor(etcd, clock);
    const revisions = advanceMinutes(20, compactor);
    expect(revisions.filter(canRead)).toEqual(revisions.slice(-6));
    revisions.push(...advanceMinutes(4, compactor));
    expect(revisions.filter(canRead)).toEqual(revisions.slice(-10));
  });

  it('keeps all history until the time that a goal asks for', () => {
    const compactor = new Compactor(etcd, clock);
    etcd.put(keepHistoryKey, String(clock.now() + 60 * 60_000));
    const [first] = advanceMinutes(59, compactor);
    expect(canRead(first!)).toBe(true);
    advanceMinutes(10, compactor);
    expect(canRead(first!)).toBe(false);
  });

  it('lets only one of two apiservers compact', () => {
    const a = new Compactor(etcd, clock);
    const b = new Compactor(etcd, clock);
    advanceMinutes(20, a, b);
    expect(etcd.range('compact_rev_key').kvs[0]!.version).toBe(4);
  });

  it('takes over when the apiserver that was compacting is gone', () => {
    const a = new Compactor(etcd, clock);
    const b = new Compactor(etcd, clock);
    advanceMinutes(10, a, b);
    const [old] = advanceMinutes(20, b);
    expect(canRead(old!)).toBe(false);
  });

  it('keeps working after a manual compaction', () => {
    const compactor = new Compactor(etcd, clock);
    const revision = advanceMinutes(14, compactor).at(-1)!;
    etcd.compact(revision);
    advanceMinutes(10, compactor);
    expect(canRead(revision)).toBe(false);
  });
});
