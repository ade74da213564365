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
 * Settled by: etcd 3.4, etcdserver/apply.go, Txn.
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
 * Settled by: etcd 3.5.16, client/v3/kubernetes/client.go, OptimisticPut.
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

/** Deletes the key if it holds `value`. One request. */
export function compareAndDelete(etcd: Etcd, key: string, value: string): Attempt {
  const same: Compare = { key, target: 'value', result: '=', than: value };
  return attempt(etcd, same, { op: 'deleteRange', key });
}

/** Makes a change if the condition holds. A client that comes too late learns in the same moment what is there instead. */
function attempt(etcd: Etcd, condition: Compare, change: RequestOp): Attempt {
  const answer = etcd.txn({
    compare: [condition],
    success: [change],
    failure: [{ op: 'range', key: condition.key }],
  });
  const { succeeded, revision } = answer;
  return succeeded ? { succeeded, revision } : { succeeded, revision, current: foundIn(answer)[0] };
}

/**
 * Changes the value of a key, however many others do so at the same time. Gives the revision at which the key got its
 * present value.
 *
 * After Kubernetes v1.32, apiserver, pkg/storage/etcd3/store.go, GuaranteedUpdate.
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
  /** createRevision of the key: the place in the queue. No later claim has the same. */
  readonly createRevision: number;
  readonly held: boolean;
  /** Only if not held: the key whose deletion to wait for, and the first revision that a watch has to report. */
  readonly waitFor?: { readonly key: string; readonly startRevision: number };
}

/**
 * Queues up for `lock`, or looks how the queue stands if `owner` is in it already. One request.
 *
 * Settled by: etcd 3.4, clientv3/concurrency/mutex.go, Lock.
 */
export function acquire(etcd: Etcd, lock: string, owner: string, lease = 0): Claim {
  const key = `${lock}/${owner}`;
  const answer = etcd.txn({
    compare: [{ key, target: 'create', result: '=', than: 0 }],
    success: [{ op: 'put', key, value: '', lease }, queue(lock)],
    failure: [queue(lock)],
  });
  const claims = foundIn(answer);
  const place = claims.findIndex((claim) => claim.key === key);
  const { createRevision } = claims[place] as KeyValue;
  const ahead = claims[place - 1];
  if (!ahead) return { key, createRevision, held: true };
  const waitFor = { key: ahead.key, startRevision: answer.revision + 1 };
  return { key, createRevision, held: false, waitFor };
}

/**
 * Carries out `operations` if `claim`, which was held, still stands, and gives etcd's answer. One request.
 *
 * Settled by: etcd 3.4, clientv3/concurrency/mutex.go, IsOwner.
 */
export function whileHeld(etcd: Etcd, claim: Claim, operations: readonly RequestOp[]): TxnResponse {
  const { key, createRevision } = claim;
  return etcd.txn({
    compare: [{ key, target: 'create', result: '=', than: createRevision }],
    success: operations,
    failure: [],
  });
}

/** Gives up a claim, whether held or waiting. False when it did not stand any more. One request. */
export function release(etcd: Etcd, claim: Claim): boolean {
  return whileHeld(etcd, claim, [{ op: 'deleteRange', key: claim.key }]).succeeded;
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
