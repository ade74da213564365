import { type Clock, seededRandom } from 'course/kit';
import * as lease from '#reference/etcd/lease';
import * as store from '#reference/etcd/mvcc-store';
import * as election from '#reference/etcd/raft-leader-election';
import * as replication from '#reference/etcd/raft-log-replication';
import * as txn from '#reference/etcd/txn-cas-cad';
import * as watch from '#reference/etcd/watch';
import { EtcdCluster } from '../etcd-cluster.ts';
import type { EtcdParts } from '../parts.ts';
import type { SavedLines } from '../saved/saved-state.ts';

export const referenceParts: EtcdParts = {
  'etcd/mvcc-store': store,
  'etcd/watch': watch,
  'etcd/txn-cas-cad': txn,
  'etcd/lease': lease,
  'etcd/raft-leader-election': election,
  'etcd/raft-log-replication': replication,
};

/** Creates an etcd from the reference solutions, with optional overrides in `parts`. */
export function createReferenceEtcd(
  clock: Clock,
  parts: Partial<EtcdParts> = {},
  saved?: SavedLines,
): EtcdCluster {
  return new EtcdCluster({ ...referenceParts, ...parts }, clock, seededRandom(1), saved);
}
