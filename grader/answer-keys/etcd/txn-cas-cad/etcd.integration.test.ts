import { describe, expect, it } from 'vitest';
import { seeds, startEtcd } from '../../../../test/support/etcd-comparison.ts';
import { isEtcdInstalled } from '../../../../test/support/is-etcd-installed.ts';
import { EtcdGateway } from '../../../author/testing/etcd-gateway.ts';
import { captureOutcome } from '../../../author/testing/etcd-outcome.ts';
import { leases } from '../mvcc-store/random-calls.ts';
import { MvccStore } from '../mvcc-store/reference.ts';
import { type Call, randomTransactions } from './random-transactions.ts';
import { txn } from './reference.ts';

// Compares the reference store and transactions with a real etcd 3.4, call by call.
const operations = Number(process.env.ETCD_OPERATIONS ?? 1000);

describe.skipIf(!isEtcdInstalled())('the reference solution compared with a real etcd', () => {
  it.each(seeds)(
    `returns the same response to each of ${operations} random transactions, seed %i`,
    async (seed) => {
      const gateway = new EtcdGateway(await startEtcd());
      for (const lease of leases) await gateway.grant(lease, 3600);
      const store = new MvccStore();
      let count = 0;
      for (const call of randomTransactions(seed, operations, store)) {
        const expected = await captureOutcome(() => runOnEtcd(gateway, call, store.revision));
        const actual = await captureOutcome(() => runOnStore(store, call));
        expect(actual, `call ${++count}: ${JSON.stringify(call)}`).toEqual(expected);
      }
    },
  );
});

function runOnStore(store: MvccStore, call: Call): object {
  switch (call.op) {
    case 'txn':
      return txn(store, call.request);
    case 'compact':
      return store.compact(call.revision);
    case 'changes':
      return store.changes(call.fromRevision);
  }
}

function runOnEtcd(gateway: EtcdGateway, call: Call, revision: number): Promise<object> {
  switch (call.op) {
    case 'txn':
      return gateway.txn(call.request);
    case 'compact':
      return gateway.compact(call.revision);
    case 'changes':
      return gateway.changes(call.fromRevision, revision);
  }
}
