import {
  checkRevisions,
  checkTxnRequest,
  conditionHolds,
  type KeyValue,
  type KeyValueStore,
  type MultiVersionStore,
  NotImplemented,
  prefixEnd,
  type RangeResponse,
  type RequestOp,
  runOperation,
  type TxnRequest,
  type TxnResponse,
} from 'course/kit';

// The first part is etcd's: one request that says "if these conditions hold then this, else that". The rest is its
// clients': everything they do, they do with such requests.

/** Given: does a condition hold for what its key holds now? `kv` is absent when the key does not exist. */
export const holds = conditionHolds;

/** Given: refuses what is wrong in any store, such as an empty key, or a branch that puts a key twice. */
export const checkRequest = checkTxnRequest;

/**
 * If all conditions hold, the operations of `success`, else those of `failure`. All changes are one change of the
 * store. A refused request changes nothing.
 *
 * Upstream: etcd 3.4, etcdserver/apply.go, Txn.
 * https://github.com/etcd-io/etcd/blob/v3.4.23/etcdserver/apply.go
 */
export function txn(store: MultiVersionStore, request: TxnRequest): TxnResponse {
  checkRequest(request);
  // TODO step 1, Transactions (rules 1 to 4). The kit has `runOperation(write, operation)`.
  throw new NotImplemented('step 1: txn');
}

/** All that a client needs of etcd: to send a transaction and to get the answer. */
export type Etcd = Pick<KeyValueStore, 'txn'>;

/** How a compareAndSwap or compareAndDelete ended. */
export interface Attempt {
  readonly succeeded: boolean;
  /** The store's revision afterwards: that of the change if it succeeded. */
  readonly revision: number;
  /** If it did not succeed: what the key holds instead; absent when the key does not exist. */
  readonly current?: KeyValue;
}

/**
 * Puts `value`, without a lease, if the key still is at `modRevision`; with 0, if the key does not exist. One request.
 *
 * Upstream: etcd 3.5.16, client/v3/kubernetes/client.go, OptimisticPut.
 * https://github.com/etcd-io/etcd/blob/v3.5.16/client/v3/kubernetes/client.go
 */
export function compareAndSwap(
  etcd: Etcd,
  key: string,
  modRevision: number,
  value: string,
): Attempt {
  // TODO step 2, Compare and swap, compare and delete (rules 5, 7 and 8). `foundIn(answer)` below gives what a range found.
  throw new NotImplemented('step 2: compareAndSwap');
}

/** Deletes the key if it holds `value`. One request. */
export function compareAndDelete(etcd: Etcd, key: string, value: string): Attempt {
  // TODO step 2, Compare and swap, compare and delete (rules 6 to 8)
  throw new NotImplemented('step 2: compareAndDelete');
}

/**
 * Changes the value of a key, however many others do so at the same time. Gives the revision at which the key got its
 * present value.
 *
 * After Kubernetes v1.32, apiserver, pkg/storage/etcd3/store.go, GuaranteedUpdate.
 * https://github.com/kubernetes/apiserver/blob/v0.32.0/pkg/storage/etcd3/store.go
 */
export function update(
  etcd: Etcd,
  key: string,
  change: (value: string | undefined) => string,
): number {
  // TODO step 3, Read, change, write (rules 9 to 11). `read(etcd, { op: 'range', key })` below reads the key.
  throw new NotImplemented('step 3: update');
}

/** A place in the queue for a lock. */
export interface Claim {
  readonly key: string;
  /** createRevision of the key: the place in the queue. No later claim has the same. */
  readonly createRevision: number;
  readonly held: boolean;
  /** Only if not held: the key whose deletion to wait for, and the first revision that a watch has to report. */
  readonly waitFor?: { readonly key: string; readonly startRevision: number };
}

/**
 * Queues up for `lock`, or looks how the queue stands if `owner` is in it already. One request.
 *
 * Upstream: etcd 3.4, clientv3/concurrency/mutex.go, Lock.
 * https://github.com/etcd-io/etcd/blob/v3.4.23/clientv3/concurrency/mutex.go
 */
export function acquire(etcd: Etcd, lock: string, owner: string, lease = 0): Claim {
  // TODO step 4, The queue for a lock (rules 12 to 14). `queue(lock)` below is the operation that reads the queue.
  throw new NotImplemented('step 4: acquire');
}

/**
 * Carries out `operations` if `claim`, which was held, still stands, and gives etcd's answer. One request.
 *
 * Upstream: etcd 3.4, clientv3/concurrency/mutex.go, IsOwner.
 * https://github.com/etcd-io/etcd/blob/v3.4.23/clientv3/concurrency/mutex.go
 */
export function whileHeld(etcd: Etcd, claim: Claim, operations: readonly RequestOp[]): TxnResponse {
  // TODO step 5, Held, lost, given up (rules 15 and 16)
  throw new NotImplemented('step 5: whileHeld');
}

/** Gives up a claim, whether held or waiting. False when it did not stand any more. One request. */
export function release(etcd: Etcd, claim: Claim): boolean {
  // TODO step 5, Held, lost, given up (rules 15 and 17)
  throw new NotImplemented('step 5: release');
}

// Given: all that follows is finished.

/** Whose claim on `lock` is the oldest, if there is one. Elections read the same: it is the leader. */
export function holder(etcd: Etcd, lock: string): string | undefined {
  const oldest = read(etcd, { ...queue(lock), limit: 1 });
  return oldest?.key.slice(`${lock}/`.length);
}

/** The operation that reads all claims on a lock, the oldest first: the keys that begin with `<lock>/`. */
function queue(lock: string): RequestOp & { op: 'range' } {
  const key = `${lock}/`;
  const sort = { target: 'create', order: 'ascend' } as const;
  return { op: 'range', key, rangeEnd: prefixEnd(key), sort };
}

/** Reads with a request of its own, and gives the first key-value that it finds. */
function read(etcd: Etcd, range: RequestOp & { op: 'range' }): KeyValue | undefined {
  return foundIn(etcd.txn({ compare: [], success: [range], failure: [] }))[0];
}

/** The key-values that the last operation of a transaction found; it must be a range. */
function foundIn({ responses }: TxnResponse): readonly KeyValue[] {
  return (responses.at(-1) as RangeResponse).kvs;
}
