import { runOperation } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { runWrite, seeds, startEtcd } from '../../../../test/support/etcd-comparison.ts';
import { isEtcdInstalled } from '../../../../test/support/is-etcd-installed.ts';
import { EtcdGateway } from '../../../author/testing/etcd-gateway.ts';
import { captureOutcome } from '../../../author/testing/etcd-outcome.ts';
import { type Call, leases, randomCalls } from './random-calls.ts';
import { MvccStore } from './reference.ts';

// Compares the reference solution with a real etcd 3.4, call by call.
const operations = Number(process.env.ETCD_OPERATIONS ?? 3000);

describe.skipIf(!isEtcdInstalled())('the reference solution compared with a real etcd', () => {
  it.each(seeds)(
    `returns the same response to each of ${operations} random calls, seed %i`,
    async (seed) => {
      const gateway = new EtcdGateway(await startEtcd());
      for (const lease of leases) await gateway.grant(lease, 3600);
      const store = new MvccStore();
      let count = 0;
      for (const call of randomCalls(seed, operations, store)) {
        const expected = await captureOutcome(() => runOnEtcd(gateway, call, store.revision));
        const actual = await captureOutcome(() => runOnStore(store, call));
        expect(actual, `call ${++count}: ${JSON.stringify(call)}`).toEqual(expected);
      }
    },
  );
});

function runOnStore(store: MvccStore, call: Call): object {
  switch (call.op) {
    case 'write':
      return runWrite(store, call.operations);
    case 'compact':
      return store.compact(call.revision);
    case 'changes':
      return store.changes(call.fromRevision);
    default:
      return runOperation(store, call);
  }
}

function runOnEtcd(gateway: EtcdGateway, call: Call, revision: number): Promise<object> {
  switch (call.op) {
    case 'write':
      return gateway.write(call.operations);
    case 'compact':
      return gateway.compact(call.revision);
    case 'changes':
      return gateway.changes(call.fromRevision, revision);
    default:
      return gateway.run(call);
  }
}
