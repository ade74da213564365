import { type ChangeHistory, EtcdError, manualClock, type WatchResponse } from 'course/kit';
import { beforeEach, describe, expect, it } from 'vitest';
import { WatchHub } from '#reference/etcd/watch';
import type { EtcdCluster } from './etcd-cluster.ts';
import { createReferenceEtcd } from './testing/reference-etcd.ts';

/** A buggy watch hub that requests compacted changes. */
class LateHub extends WatchHub {
  readonly #watchedHistory: ChangeHistory;

  constructor(history: ChangeHistory) {
    super(history);
    this.#watchedHistory = history;
  }

  override drain(): WatchResponse[] {
    this.#watchedHistory.changes(this.#watchedHistory.compactRevision);
    return [];
  }
}

/** Returns the stack of the EtcdError that `call` throws. */
function getErrorStack(call: () => unknown): string {
  try {
    call();
  } catch (error) {
    if (error instanceof EtcdError) return error.stack!;
    throw error;
  }
  throw new Error('expected an EtcdError');
}

let etcd: EtcdCluster;
beforeEach(() => {
  etcd = createReferenceEtcd(manualClock(), { 'etcd/watch': { WatchHub: LateHub } });
  etcd.compact(etcd.put('a', 'x').revision);
});

describe('the stack of an unhandled EtcdError', () => {
  it('points to the hub that requested compacted changes, not to the store', () => {
    const id = etcd.watch('a');
    const stack = getErrorStack(() => etcd.drain(id));
    expect(stack).toContain('LateHub.drain');
    expect(stack).not.toContain('MvccStore');
  });

  const clients = {
    readTooLate: () => etcd.range('a', { revision: 1 }),
    compactTwice: () => etcd.compact(1),
  };
  it.each(Object.entries(clients))('points to the client %s, not to the store', (name, call) => {
    const stack = getErrorStack(call);
    expect(stack).toContain(name);
    expect(stack).not.toContain('MvccStore');
  });
});
