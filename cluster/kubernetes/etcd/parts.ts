import type {
  ChangeHistory,
  ElectionConfig,
  ElectionHalf,
  Leases,
  MultiVersionStore,
  RangeDeleter,
  ReplicationHalf,
  SavedLog,
  TxnRequest,
  TxnResponse,
  Watchable,
} from 'course/kit';

/**
 * The exercise modules that each etcd member is built from: either reference solutions or the
 * learner's files.
 */
export interface EtcdParts {
  readonly 'etcd/mvcc-store': { readonly MvccStore: new () => MultiVersionStore };
  readonly 'etcd/watch': { readonly WatchHub: new (history: ChangeHistory) => Watchable };
  readonly 'etcd/txn-cas-cad': {
    readonly txn: (store: MultiVersionStore, request: TxnRequest) => TxnResponse;
  };
  readonly 'etcd/lease': {
    readonly Lessor: new (store: RangeDeleter) => Leases;
    readonly LeasedStore: new (store: MultiVersionStore, leases: Leases) => MultiVersionStore;
  };
  readonly 'etcd/raft-leader-election': {
    readonly Election: new (config: ElectionConfig) => ElectionHalf;
  };
  readonly 'etcd/raft-log-replication': {
    readonly Replication: new (
      id: number,
      voters: readonly number[],
      saved?: SavedLog,
    ) => ReplicationHalf;
  };
}

/** The ids of those exercises. */
export const etcdParts = [
  'etcd/mvcc-store',
  'etcd/watch',
  'etcd/txn-cas-cad',
  'etcd/lease',
  'etcd/raft-leader-election',
  'etcd/raft-log-replication',
] as const satisfies readonly (keyof EtcdParts)[];
