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
  let succeeded = true;
  for (const c of request.compare) {
    if (holds(c, store.range(c.key).kvs[0])) continue;
    succeeded = false;
    break;
  }
  const ops = request[succeeded ? 'success' : 'failure'];
  checkRevisions(store, ops);
  const w = store.write();
  const responses = [];
  for (const op of ops) responses.push(runOperation(w, op));
  return { revision: w.end(), succeeded, responses };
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
  return attempt(
    etcd,
    { key, target: 'mod', result: '=', than: modRevision },
    { op: 'put', key, value, lease: 0 },
  );
}

function attempt(etcd: Etcd, cond: Compare, op: RequestOp): Attempt {
  const res = etcd.txn({
    compare: [cond],
    success: [op],
    failure: [{ op: 'range', key: cond.key }],
  });
  if (res.succeeded) return res;
  return { ...res, current: foundIn(res)[0] };
}

/** Deletes the key if it holds `value`. One request. */
export function compareAndDelete(etcd: Etcd, key: string, value: string): Attempt {
  return attempt(
    etcd,
    { key, target: 'value', result: '=', than: value },
    { op: 'deleteRange', key },
  );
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
  let kv = read(etcd, { op: 'range', key }) ?? null;
  for (;;) {
    const value = change(kv?.value);
    if (kv && kv.value === value) return kv.modRevision;
    const res = compareAndSwap(etcd, key, kv?.modRevision ?? 0, value);
    if (res.succeeded) return res.revision;
    console.log('retry', key);
    kv = res.current ?? null;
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
  const q = queue(lock);
  const res = etcd.txn({
    compare: [{ key, target: 'version', result: '=', than: 0 }],
    success: [{ op: 'put', key, value: '', lease }, q],
    failure: [q],
  });
  const kvs = foundIn(res);
  const i = kvs.findLastIndex((kv) => kv.key === key);
  const waitFor = i ? { key: kvs[i - 1]!.key, startRevision: res.revision + 1 } : undefined;
  return { key, createRevision: kvs[i]!.createRevision, held: i === 0, waitFor };
}

/**
 * Carries out `operations` if `claim`, which was held, still stands, and gives etcd's answer. One request.
 *
 * Settled by: etcd 3.4, clientv3/concurrency/mutex.go, IsOwner.
 */
export function whileHeld(etcd: Etcd, claim: Claim, operations: readonly RequestOp[]): TxnResponse {
  return etcd.txn({
    compare: [{ key: claim.key, target: 'create', result: '=', than: claim.createRevision }],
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
