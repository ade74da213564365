import { type ChangeHistory, EtcdError, manualClock, type WatchResponse } from 'course/kit';
import { beforeEach, describe, expect, it } from 'vitest';
import { WatchHub } from '#reference/etcd/watch';
import type { EtcdCluster } from './etcd-cluster.ts';
import { newEtcd } from './testing/reference-etcd.ts';

/** Asks for changes that are compacted. */
class LateHub extends WatchHub {
  readonly #late: ChangeHistory;

  constructor(history: ChangeHistory) {
    super(history);
    this.#late = history;
  }

  override drain(): WatchResponse[] {
    this.#late.changes(this.#late.compactRevision);
    return [];
  }
}

/** The stack of the refusal that comes of it. */
function stackOf(ask: () => unknown): string {
  try {
    ask();
  } catch (error) {
    if (error instanceof EtcdError) return error.stack!;
    throw error;
  }
  throw new Error('nothing was refused');
}

let etcd: EtcdCluster;
beforeEach(() => {
  etcd = newEtcd(manualClock(), { 'etcd/watch': { WatchHub: LateHub } });
  etcd.compact(etcd.put('a', 'x').revision);
});

describe('the error of a refusal that nobody handles', () => {
  it('names the hub that asked for what is compacted, and not the store that refused', () => {
    const id = etcd.watch('a');
    const stack = stackOf(() => etcd.drain(id));
    expect(stack).toContain('LateHub.drain');
    expect(stack).not.toContain('MvccStore');
  });

  const clients = {
    readTooLate: () => etcd.range('a', { revision: 1 }),
    compactTwice: () => etcd.compact(1),
  };
  it.each(Object.entries(clients))('names the client, and not the store: %s', (name, ask) => {
    const stack = stackOf(ask);
    expect(stack).toContain(name);
    expect(stack).not.toContain('MvccStore');
  });
});
