import {
  type Compare,
  checkRevisions,
  checkTxnRequest,
  conditionHolds,
  type KeyValue,
  type KeyValueStore,
  type MultiVersionStore,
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
 */
export function txn(store: MultiVersionStore, request: TxnRequest): TxnResponse {
  checkRequest(request);
  const succeeded = request.compare.every((compare) =>
    holds(compare, store.range(compare.key).kvs[0]),
  );
  const operations = succeeded ? request.success : request.failure;
  checkRevisions(store, operations);
  const write = store.write();
  const responses = operations.map((operation) => runOperation(write, operation));
  return { revision: write.end(), succeeded, responses };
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
 */
export function compareAndSwap(
  etcd: Etcd,
  key: string,
  modRevision: number,
  value: string,
): Attempt {
  const unchanged: Compare = { key, target: 'mod', result: '=', than: modRevision };
  return attempt(etcd, unchanged, { op: 'put', key, value });
}

/** Deletes the key if it holds `value`. Sends one request. */
export function compareAndDelete(etcd: Etcd, key: string, value: string): Attempt {
  const same: Compare = { key, target: 'value', result: '=', than: value };
  return attempt(etcd, same, { op: 'deleteRange', key });
}

/** Makes a change if the condition holds. A client that loses the race gets the current key-value in the same request. */
function attempt(etcd: Etcd, condition: Compare, change: RequestOp): Attempt {
  const response = etcd.txn({
    compare: [condition],
    success: [change],
    failure: [{ op: 'range', key: condition.key }],
  });
  const { succeeded, revision } = response;
  return succeeded
    ? { succeeded, revision }
    : { succeeded, revision, current: foundIn(response)[0] };
}

/**
 * Updates a key's value safely, however many other clients are updating it too. Returns the revision at which the key
 * got its current value.
 *
 * Based on Kubernetes v1.32, apiserver, pkg/storage/etcd3/store.go, GuaranteedUpdate.
 */
export function update(
  etcd: Etcd,
  key: string,
  change: (value: string | undefined) => string,
): number {
  let current = read(etcd, { op: 'range', key });
  for (;;) {
    const value = change(current?.value);
    if (current && current.value === value) return current.modRevision;
    const swap = compareAndSwap(etcd, key, current?.modRevision ?? 0, value);
    if (swap.succeeded) return swap.revision;
    current = swap.current;
  }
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
 */
export function acquire(etcd: Etcd, lock: string, owner: string, lease = 0): Claim {
  const key = `${lock}/${owner}`;
  const response = etcd.txn({
    compare: [{ key, target: 'create', result: '=', than: 0 }],
    success: [{ op: 'put', key, value: '', lease }, queue(lock)],
    failure: [queue(lock)],
  });
  const claims = foundIn(response);
  const place = claims.findIndex((claim) => claim.key === key);
  const { createRevision } = claims[place] as KeyValue;
  const ahead = claims[place - 1];
  if (!ahead) return { key, createRevision, held: true };
  const waitFor = { key: ahead.key, startRevision: response.revision + 1 };
  return { key, createRevision, held: false, waitFor };
}

/**
 * Runs `operations` if `claim`, which held the lock, is still valid, and returns etcd's response. Sends one request.
 *
 * Upstream: etcd 3.4, clientv3/concurrency/mutex.go, IsOwner.
 */
export function whileHeld(etcd: Etcd, claim: Claim, operations: readonly RequestOp[]): TxnResponse {
  const { key, createRevision } = claim;
  return etcd.txn({
    compare: [{ key, target: 'create', result: '=', than: createRevision }],
    success: operations,
    failure: [],
  });
}

/** Releases a claim, whether it's held or waiting. Returns false if it was no longer valid. Sends one request. */
export function release(etcd: Etcd, claim: Claim): boolean {
  return whileHeld(etcd, claim, [{ op: 'deleteRange', key: claim.key }]).succeeded;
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
