import { type KeyValueEvent, type LeaseTimeToLiveResponse, runOperation } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { runWrite, seeds, startEtcd } from '../../../../test/support/etcd-comparison.ts';
import { isEtcdInstalled } from '../../../../test/support/is-etcd-installed.ts';
import { EtcdGateway } from '../../../author/testing/etcd-gateway.ts';
import { captureOutcome } from '../../../author/testing/etcd-outcome.ts';
import { MvccStore } from '../mvcc-store/reference.ts';
import { type Call, randomCalls } from './random-calls.ts';
import { LeasedStore, Lessor } from './reference.ts';

// Compares the reference solution with a real etcd 3.4, call by call.
const operations = Number(process.env.ETCD_OPERATIONS ?? 1500);

/** The reference store, lessor and leased store, wired together as in an etcd server. */
class ReferenceServer {
  readonly lessor: Lessor;
  readonly store: LeasedStore;

  constructor() {
    const store = new MvccStore();
    this.lessor = new Lessor(store);
    this.store = new LeasedStore(store, this.lessor);
    this.lessor.promote(0);
  }

  run(call: Call, now: number): unknown {
    switch (call.op) {
      case 'grant':
        return this.lessor.grant(call.id, call.ttl, now);
      case 'revoke':
        return this.lessor.revoke(call.id);
      case 'keepAlive':
        return this.lessor.keepAlive(call.id, now);
      case 'timeToLive':
        return normalizeTimeToLive(this.lessor.timeToLive(call.id, now));
      case 'leases':
        return this.lessor.leases();
      case 'changes':
        return this.store.changes(call.fromRevision);
      case 'write':
        return runWrite(this.store, call.operations);
      default:
        return runOperation(this.store, call);
    }
  }
}

async function runOnEtcd(gateway: EtcdGateway, call: Call, revision: number): Promise<unknown> {
  switch (call.op) {
    case 'grant':
      return gateway.grant(call.id, call.ttl);
    case 'revoke':
      return gateway.revoke(call.id);
    case 'keepAlive':
      return gateway.keepAlive(call.id);
    case 'timeToLive':
      return normalizeTimeToLive(await gateway.timeToLive(call.id));
    case 'leases':
      return gateway.leases();
    case 'changes':
      return gateway.changes(call.fromRevision, revision);
    case 'write':
      return gateway.write(call.operations);
    default:
      return gateway.run(call);
  }
}

/**
 * Makes a response comparable by reducing the clock-dependent TTL to its sign and sorting the keys,
 * whose order is unspecified.
 */
function normalizeTimeToLive({ ttl, keys, ...rest }: LeaseTimeToLiveResponse): object {
  return { ...rest, ttl: Math.sign(ttl), keys: [...keys].sort() };
}

describe.skipIf(!isEtcdInstalled())('the reference solution compared with a real etcd', () => {
  it.each(seeds)(
    `returns the same response to each of ${operations} random calls, seed %i`,
    async (seed) => {
      const gateway = new EtcdGateway(await startEtcd());
      const reference = new ReferenceServer();
      let count = 0;
      for (const call of randomCalls(seed, operations, reference.lessor, reference.store)) {
        const expected = await captureOutcome(() =>
          runOnEtcd(gateway, call, reference.store.revision),
        );
        const actual = await captureOutcome(() => reference.run(call, ++count));
        expect(actual, `call ${count}: ${JSON.stringify(call)}`).toEqual(expected);
      }
    },
  );

  // This test takes two to three seconds of real time. It only asserts that the lease doesn't
  // expire before its TTL, so a slow machine can't make it fail.
  it('expires a minimum-TTL lease with the same events, and not before its TTL', async () => {
    const gateway = new EtcdGateway(await startEtcd());
    const reference = new ReferenceServer();
    const setupCalls: Call[] = [
      { op: 'grant', id: 7, ttl: 1 },
      { op: 'grant', id: 8, ttl: 3600 },
      { op: 'put', key: 'b', value: 'x', lease: 7 },
      { op: 'put', key: 'a', value: 'x', lease: 7 },
      { op: 'put', key: 'c', value: 'x', lease: 7 },
      { op: 'put', key: 'c', value: 'y', lease: 8 },
    ];
    const startTime = performance.now();
    for (const call of setupCalls)
      expect(await captureOutcome(() => runOnEtcd(gateway, call, 0)), JSON.stringify(call)).toEqual(
        await captureOutcome(() => reference.run(call, 0)),
      );
    const nextRevision = reference.store.revision + 1;
    const events: KeyValueEvent[] = await gateway.changes(nextRevision, nextRevision);
    expect(performance.now() - startTime, 'Milliseconds until it expired').toBeGreaterThanOrEqual(
      2000,
    );

    expect(reference.lessor.expired(1999), 'expired(1999) on the reference').toEqual([]);
    expect(reference.lessor.expired(2000), 'expired(2000) on the reference').toEqual([7]);
    reference.lessor.revoke(7);
    expect(events, 'Watch events from the real etcd').toEqual(
      reference.store.changes(nextRevision),
    );
    for (const op of ['timeToLive', 'keepAlive', 'revoke'] as const)
      expect(await captureOutcome(() => runOnEtcd(gateway, { op, id: 7 }, 0)), op).toEqual(
        await captureOutcome(() => reference.run({ op, id: 7 }, 2000)),
      );
  });
});
