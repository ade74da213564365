// Set-up for the answer keys' `etcd.integration.test.ts`, which compare a reference solution with a real etcd
// 3.4. To run more seeds or operations:
// ETCD_SEEDS=1,2,3 ETCD_OPERATIONS=3000 npx vitest run grader/answer-keys/etcd/watch/etcd.integration.test.ts
import { type MultiVersionStore, type RequestOp, runOperation } from 'course/kit';
import { onTestFinished } from 'vitest';
import { findFreePorts } from '../../cluster/servers/etcd/testing/real-etcd.ts';
import { type RealEtcd, startRealEtcd } from '../../grader/author/testing/real-etcd.ts';

export const seeds = (process.env.ETCD_SEEDS ?? '1').split(',').map(Number);

/** Starts a real etcd that stops when the current test finishes. */
export async function startEtcd(): Promise<RealEtcd> {
  const etcd = await startRealEtcd(await findFreePorts(2));
  onTestFinished(() => etcd.stop());
  return etcd;
}

/** Runs all operations in one write, as `EtcdGateway.write` does on a real etcd. */
export function runWrite(store: MultiVersionStore, operations: readonly RequestOp[]): object {
  const txn = store.write();
  const responses = operations.map((operation) => runOperation(txn, operation));
  return { revision: txn.end(), responses };
}
