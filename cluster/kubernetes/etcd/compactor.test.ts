import { type ManualClock, manualClock } from 'course/kit';
import { beforeEach, describe, expect, it } from 'vitest';
import { Compactor } from './compactor.ts';
import type { EtcdCluster } from './etcd-cluster.ts';
import { newEtcd } from './testing/reference-etcd.ts';

let clock: ManualClock;
let etcd: EtcdCluster;
beforeEach(() => {
  clock = manualClock();
  etcd = newEtcd(clock);
});

/** So many minutes pass, with a write in each; gives the revisions of the writes. */
function pass(minutes: number, ...compactors: Compactor[]): number[] {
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

describe('the compaction', () => {
  it('keeps five to ten minutes', () => {
    const compactor = new Compactor(etcd, clock);
    const revisions = pass(20, compactor);
    expect(revisions.filter(canRead)).toEqual(revisions.slice(-6));
    revisions.push(...pass(4, compactor));
    expect(revisions.filter(canRead)).toEqual(revisions.slice(-10));
  });

  it('is done by one of two apiservers', () => {
    const [a, b] = [new Compactor(etcd, clock), new Compactor(etcd, clock)];
    pass(20, a, b);
    expect(etcd.range('compact_rev_key').kvs[0]!.version).toBe(4);
  });

  it('is taken over when the apiserver that did it is gone', () => {
    const [a, b] = [new Compactor(etcd, clock), new Compactor(etcd, clock)];
    pass(10, a, b);
    const [old] = pass(20, b);
    expect(canRead(old!)).toBe(false);
  });

  it('goes on after somebody has compacted by hand', () => {
    const compactor = new Compactor(etcd, clock);
    const revision = pass(14, compactor).at(-1)!;
    etcd.compact(revision);
    pass(10, compactor);
    expect(canRead(revision)).toBe(false);
  });
});
