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
  const succeeded = request.compare
    .map((condition) =>
      holds(condition, store.range(condition.key, { revision: store.revision }).kvs.at(0)),
    )
    .reduce((all, each) => all && each, true);
  const operations = succeeded ? request.success : request.failure;
  checkRevisions(store, operations);
  const write = store.write();
  const responses = Object.freeze(operations.map((operation) => runOperation(write, operation)));
  return Object.freeze({ succeeded, responses, revision: write.end() });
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
    { op: 'put', key, value, lease: undefined },
  );
}

/** Deletes the key if it holds `value`. One request. */
export function compareAndDelete(etcd: Etcd, key: string, value: string): Attempt {
  return attempt(
    etcd,
    { key, target: 'value', result: '=', than: value },
    { op: 'deleteRange', key, rangeEnd: undefined },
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
  const from = (seen: KeyValue | undefined): number => {
    const value = change(seen?.value);
    if (seen?.value === value) return seen.modRevision;
    const { succeeded, revision, current } = compareAndSwap(
      etcd,
      key,
      seen?.modRevision ?? 0,
      value,
    );
    return succeeded ? revision : from(current);
  };
  return from(read(etcd, { op: 'range', key }));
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
    compare: [{ key, target: 'version', result: '>', than: 0 }],
    success: [queue(lock)],
    failure: [{ op: 'put', key, value: '', lease }, queue(lock)],
  });
  const [own] = foundIn(answer)
    .map((kv, place, all) => ({
      key: kv.key,
      createRevision: kv.createRevision,
      place,
      ahead: all[place - 1]?.key,
    }))
    .filter((entry) => entry.key === key);
  return Object.freeze({
    ...own!,
    held: own!.place === 0,
    waitFor:
      own!.ahead === undefined
        ? undefined
        : { key: own!.ahead, startRevision: answer.revision + 1 },
  });
}

/**
 * Carries out `operations` if `claim`, which was held, still stands, and gives etcd's answer. One request.
 *
 * Settled by: etcd 3.4, clientv3/concurrency/mutex.go, IsOwner.
 */
export function whileHeld(etcd: Etcd, claim: Claim, operations: readonly RequestOp[]): TxnResponse {
  const stands: Compare = {
    key: claim.key,
    target: 'create',
    result: '=',
    than: claim.createRevision,
  };
  return etcd.txn(Object.freeze({ compare: [stands], success: operations, failure: [] }));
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

function attempt(etcd: Etcd, condition: Compare, operation: RequestOp): Attempt {
  const answer = etcd.txn({
    compare: [condition],
    success: [operation],
    failure: [{ op: 'range', key: condition.key, limit: 1 }],
  });
  return Object.freeze({
    ...answer,
    current: answer.succeeded ? undefined : foundIn(answer).at(0),
  });
}
