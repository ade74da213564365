import { runOperation, type WatchResponse } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { runWrite, seeds, startEtcd } from '../../../../test/support/etcd-comparison.ts';
import { isEtcdInstalled } from '../../../../test/support/is-etcd-installed.ts';
import { EtcdGateway } from '../../../author/testing/etcd-gateway.ts';
import { captureOutcome } from '../../../author/testing/etcd-outcome.ts';
import { EtcdWatcher, type RealWatchResult } from '../../../author/testing/etcd-watcher.ts';
import type { RealEtcd } from '../../../author/testing/real-etcd.ts';
import { type Call, leases, randomCalls } from '../mvcc-store/random-calls.ts';
import { MvccStore } from '../mvcc-store/reference.ts';
import { RandomWatches, type WatchStep } from './random-watches.ts';
import { WatchHub } from './reference.ts';

// Compares the reference solution with a real etcd 3.4: after the same random calls, each watcher
// must receive the same events.
const operations = Number(process.env.ETCD_OPERATIONS ?? 1000);
const markerKey = 'z';

describe.skipIf(!isEtcdInstalled())('the reference solution compared with a real etcd', () => {
  it.each(seeds)(
    `sends watchers the same events during ${operations} random calls, seed %i`,
    async (seed) => {
      const comparison = await WatchComparison.create(await startEtcd());
      const watches = new RandomWatches(seed, comparison.store);
      for (const call of randomCalls(seed, operations, comparison.store)) {
        const step = watches.next(comparison.watcherCount);
        if (step) await comparison.applyStep(step);
        await comparison.run(call);
      }
      await comparison.drainAll();
      // Drain again to catch any extra events that arrived late.
      await comparison.drainAll();
      expect(comparison.compared.events, 'Events compared').toBeGreaterThan(operations / 4);
      expect(comparison.compared.compacted, 'Watchers canceled by a compaction').toBeGreaterThan(0);
      await comparison.close();
    },
  );
});

interface WatcherPair {
  readonly id: number;
  readonly real: EtcdWatcher;
  readonly label: string;
}

/**
 * Runs the same calls and watches on the reference solution and a real etcd, and compares the
 * results.
 */
class WatchComparison {
  readonly store = new MvccStore();
  readonly compared = { events: 0, compacted: 0 };
  private readonly hub = new WatchHub(this.store);
  private readonly gateway: EtcdGateway;
  private pairs: WatcherPair[] = [];

  private constructor(private readonly etcd: RealEtcd) {
    this.gateway = new EtcdGateway(etcd);
  }

  static async create(etcd: RealEtcd): Promise<WatchComparison> {
    const comparison = new WatchComparison(etcd);
    for (const lease of leases) await comparison.gateway.grant(lease, 3600);
    await comparison.putMarker();
    return comparison;
  }

  get watcherCount(): number {
    return this.pairs.length;
  }

  async run(call: Call): Promise<void> {
    if (call.op === 'changes') return;
    if (call.op === 'compact') await this.drainAll();
    const expected = await captureOutcome(() => this.runOnEtcd(call));
    expect(await captureOutcome(() => this.runOnStore(call)), JSON.stringify(call)).toEqual(
      expected,
    );
  }

  async applyStep(step: WatchStep): Promise<void> {
    if (step.step === 'drain') return this.drainAll();
    if (step.step === 'watch') return this.watch(step);
    await this.drainAll();
    const [canceled] = this.pairs.splice(step.which, 1);
    if (!canceled) return;
    this.hub.cancel(canceled.id);
    await canceled.real.close();
    await this.putMarker();
    expect(this.hub.drain(canceled.id), `${canceled.label}, cancelled`).toEqual([]);
  }

  /** Compares what each watcher has received on both sides since the last drain. */
  async drainAll(): Promise<void> {
    const revision = await this.putMarker();
    for (const pair of [...this.pairs]) {
      const fromReference = toRealWatchResult(this.hub.drain(pair.id));
      const real = await pair.real.takeEvents(
        revision,
        'events' in fromReference ? fromReference.events.length : 0,
      );
      expect(fromReference, `${pair.label}, drained at revision ${revision}`).toEqual(real);
      if ('events' in fromReference) this.compared.events += fromReference.events.length;
      else await this.handleCompacted(pair);
    }
  }

  async close(): Promise<void> {
    for (const { real } of this.pairs) await real.close();
  }

  private async watch({ key, options }: WatchStep & { step: 'watch' }): Promise<void> {
    // If the watch starts in the past, so does its marker watch, which needs a put of the marker to
    // find.
    const revision = await this.putMarker();
    const { startRevision = 0 } = options;
    const markerStart = startRevision <= revision ? startRevision : 0;
    const label = `watch(${JSON.stringify(key)}, ${JSON.stringify(options)}) at ${revision}`;
    const id = this.hub.watch(key, options);
    const real = await EtcdWatcher.open(this.etcd, key, options, {
      key: markerKey,
      startRevision: markerStart,
    });
    this.pairs.push({ id, real, label });
  }

  private async handleCompacted(pair: WatcherPair): Promise<void> {
    this.compared.compacted += 1;
    expect(this.hub.drain(pair.id), `${pair.label}, ended`).toEqual([]);
    this.pairs = this.pairs.filter((each) => each !== pair);
    await pair.real.close();
  }

  /**
   * Puts the marker key on both sides and returns the revision. Once a real watcher sees the
   * marker, it has received all earlier events.
   */
  private async putMarker(): Promise<number> {
    const { revision } = await this.gateway.run({ op: 'put', key: markerKey, value: '' });
    expect(this.store.put(markerKey, '').revision, 'Revision of the marker').toBe(revision);
    return revision;
  }

  private runOnEtcd(call: Exclude<Call, { op: 'changes' }>): Promise<object> {
    if (call.op === 'write') return this.gateway.write(call.operations);
    return call.op === 'compact' ? this.gateway.compact(call.revision) : this.gateway.run(call);
  }

  private runOnStore(call: Exclude<Call, { op: 'changes' }>): object {
    if (call.op === 'compact') return this.store.compact(call.revision);
    if (call.op === 'write') return runWrite(this.store, call.operations);
    return runOperation(this.store, call);
  }
}

/** Converts one drain's responses to the form that the real etcd's watcher returns. */
function toRealWatchResult(responses: readonly WatchResponse[]): RealWatchResult {
  const [first] = responses;
  if (first?.canceled) return { compactRevision: first.compactRevision ?? 0 };
  return { events: responses.flatMap(({ events }) => events) };
}
