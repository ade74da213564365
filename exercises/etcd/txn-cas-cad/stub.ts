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

// The first part is server code: one request that says "if these conditions hold, then this, else that". The rest is
// client code, built entirely from such requests.

/** Provided: whether a condition holds for its key's current key-value. `kv` is absent if the key doesn't exist. */
export const holds = conditionHolds;

/** Provided: rejects requests that are always invalid, such as an empty key or a branch that puts a key twice. */
export const checkRequest = checkTxnRequest;

/**
 * Runs the `success` operations if all conditions hold, and the `failure` operations otherwise. All changes share one
 * revision. A rejected request changes nothing.
 *
 * Upstream: etcd 3.4, etcdserver/apply.go, Txn.
 * https://github.com/etcd-io/etcd/blob/v3.4.23/etcdserver/apply.go
 */
export function txn(store: MultiVersionStore, request: TxnRequest): TxnResponse {
  checkRequest(request);
  // TODO step 1, Transactions (rules 1 to 4). The kit has `runOperation(write, operation)`.
  throw new NotImplemented('step 1: txn');
}

/** All that a client needs from etcd: a way to send a transaction and get its response. */
export type Etcd = Pick<KeyValueStore, 'txn'>;

/** The outcome of a compareAndSwap or compareAndDelete. */
export interface Attempt {
  readonly succeeded: boolean;
  /** The store's revision afterward. On success, that's the revision of the change. */
  readonly revision: number;
  /** On failure, the key's current key-value. Absent if the key doesn't exist. */
  readonly current?: KeyValue;
}

/**
 * Puts `value`, without a lease, if the key is still at `modRevision` (0 means it must not exist). Sends one request.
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
  // TODO step 2, Conditional writes (rules 5, 7 and 8). `foundIn(answer)` below returns what a range found.
  throw new NotImplemented('step 2: compareAndSwap');
}

/** Deletes the key if it holds `value`. Sends one request. */
export function compareAndDelete(etcd: Etcd, key: string, value: string): Attempt {
  // TODO step 2, Conditional writes (rules 6 to 8)
  throw new NotImplemented('step 2: compareAndDelete');
}

/**
 * Updates a key's value safely, however many other clients are updating it too. Returns the revision at which the key
 * got its current value.
 *
 * Based on Kubernetes v1.32, apiserver, pkg/storage/etcd3/store.go, GuaranteedUpdate.
 * https://github.com/kubernetes/apiserver/blob/v0.32.0/pkg/storage/etcd3/store.go
 */
export function update(
  etcd: Etcd,
  key: string,
  change: (value: string | undefined) => string,
): number {
  // TODO step 3, Read-modify-write (rules 9 to 11). `read(etcd, { op: 'range', key })` below reads the key.
  throw new NotImplemented('step 3: update');
}

/** A place in the queue for a lock. */
export interface Claim {
  readonly key: string;
  /** The key's createRevision, which sets its place in the queue. No later claim has the same one. */
  readonly createRevision: number;
  readonly held: boolean;
  /** Only if the lock isn't held: the key whose deletion to wait for, and the revision to start watching from. */
  readonly waitFor?: { readonly key: string; readonly startRevision: number };
}

/**
 * Joins the queue for `lock`, or checks the queue if `owner` is already in it. Sends one request.
 *
 * Upstream: etcd 3.4, clientv3/concurrency/mutex.go, Lock.
 * https://github.com/etcd-io/etcd/blob/v3.4.23/clientv3/concurrency/mutex.go
 */
export function acquire(etcd: Etcd, lock: string, owner: string, lease = 0): Claim {
  // TODO step 4, Acquiring a lock (rules 12 to 14). `queue(lock)` below is the operation that reads the queue.
  throw new NotImplemented('step 4: acquire');
}

/**
 * Runs `operations` if `claim`, which held the lock, is still valid, and returns etcd's response. Sends one request.
 *
 * Upstream: etcd 3.4, clientv3/concurrency/mutex.go, IsOwner.
 * https://github.com/etcd-io/etcd/blob/v3.4.23/clientv3/concurrency/mutex.go
 */
export function whileHeld(etcd: Etcd, claim: Claim, operations: readonly RequestOp[]): TxnResponse {
  // TODO step 5, Using and releasing a lock (rules 15 and 16)
  throw new NotImplemented('step 5: whileHeld');
}

/** Releases a claim, whether it's held or waiting. Returns false if it was no longer valid. Sends one request. */
export function release(etcd: Etcd, claim: Claim): boolean {
  // TODO step 5, Using and releasing a lock (rules 15 and 17)
  throw new NotImplemented('step 5: release');
}

// Provided: everything below is finished.

/** The owner of the oldest claim on `lock`, if any. In an election, that's the leader. */
export function holder(etcd: Etcd, lock: string): string | undefined {
  const oldest = read(etcd, { ...queue(lock), limit: 1 });
  return oldest?.key.slice(`${lock}/`.length);
}

/** The operation that reads all claims on a lock, oldest first. They're the keys that start with `<lock>/`. */
function queue(lock: string): RequestOp & { op: 'range' } {
  const key = `${lock}/`;
  const sort = { target: 'create', order: 'ascend' } as const;
  return { op: 'range', key, rangeEnd: prefixEnd(key), sort };
}

/** Sends a separate read request, and returns the first key-value found. */
function read(etcd: Etcd, range: RequestOp & { op: 'range' }): KeyValue | undefined {
  return foundIn(etcd.txn({ compare: [], success: [range], failure: [] }))[0];
}

/** The key-values found by a transaction's last operation, which must be a range. */
function foundIn({ responses }: TxnResponse): readonly KeyValue[] {
  return (responses.at(-1) as RangeResponse).kvs;
}
