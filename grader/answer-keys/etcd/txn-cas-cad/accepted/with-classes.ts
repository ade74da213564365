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
  type ResponseOp,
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
  return new TransactionExecutor(store).execute(request);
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
  const request = new TxnBuilder()
    .when(new RevisionEquals(key, 'mod', modRevision))
    .onSuccess({ op: 'put', key, value })
    .onFailure({ op: 'range', key })
    .build();
  return AttemptResult.from(key, etcd.txn(request));
}

/** Deletes the key if it holds `value`. One request. */
export function compareAndDelete(etcd: Etcd, key: string, value: string): Attempt {
  const request = new TxnBuilder()
    .when({ key, target: 'value', result: '=', than: value })
    .onSuccess({ op: 'deleteRange', key })
    .onFailure({ op: 'range', key })
    .build();
  return AttemptResult.from(key, etcd.txn(request));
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
  while (true) {
    const wanted = change(current?.value);
    if (current !== undefined && current.value === wanted) {
      return current.modRevision;
    }
    const attempt = compareAndSwap(etcd, key, current?.modRevision ?? 0, wanted);
    if (attempt.succeeded) {
      return attempt.revision;
    }
    current = attempt.current;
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
  const request = new TxnBuilder()
    .when(new RevisionEquals(key, 'create', 0))
    .onSuccess({ op: 'put', key, value: '', lease })
    .onSuccess(queue(lock))
    .onFailure(queue(lock))
    .build();
  const answer = etcd.txn(request);
  const waiting = [...foundIn(answer)];
  for (let i = 0; i < waiting.length; i++) {
    if (waiting[i]!.key !== key) {
      continue;
    }
    if (i === 0) {
      return new LockClaim(waiting[i]!, i, undefined);
    }
    return new LockClaim(waiting[i]!, i, new WaitTarget(waiting[i - 1]!.key, answer.revision + 1));
  }
  throw new IllegalStateException(`${key} is not in the queue`);
}

/**
 * Carries out `operations` if `claim`, which was held, still stands, and gives etcd's answer. One request.
 *
 * Settled by: etcd 3.4, clientv3/concurrency/mutex.go, IsOwner.
 */
export function whileHeld(etcd: Etcd, claim: Claim, operations: readonly RequestOp[]): TxnResponse {
  const builder = new TxnBuilder().when(
    new RevisionEquals(claim.key, 'create', claim.createRevision),
  );
  for (const operation of operations) {
    builder.onSuccess(operation);
  }
  return etcd.txn(builder.build());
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

class IllegalStateException extends Error {}

class RevisionEquals {
  readonly key: string;
  readonly target: 'mod' | 'create';
  readonly result = '=';
  readonly than: number;

  constructor(key: string, target: 'mod' | 'create', than: number) {
    this.key = key;
    this.target = target;
    this.than = than;
  }

  toString(): string {
    return `${this.target}(${this.key}) = ${this.than}`;
  }
}

class Transaction implements TxnRequest {
  readonly #compare: Compare[];
  readonly #success: RequestOp[];
  readonly #failure: RequestOp[];

  constructor(compare: Compare[], success: RequestOp[], failure: RequestOp[]) {
    this.#compare = [...compare];
    this.#success = [...success];
    this.#failure = [...failure];
  }

  get compare(): readonly Compare[] {
    return [...this.#compare];
  }

  get success(): readonly RequestOp[] {
    return [...this.#success];
  }

  get failure(): readonly RequestOp[] {
    return [...this.#failure];
  }
}

class TxnBuilder {
  readonly #compare: Compare[] = [];
  readonly #success: RequestOp[] = [];
  readonly #failure: RequestOp[] = [];

  when(condition: Compare): this {
    this.#compare.push(condition);
    return this;
  }

  onSuccess(operation: RequestOp): this {
    this.#success.push(operation);
    return this;
  }

  onFailure(operation: RequestOp): this {
    this.#failure.push(operation);
    return this;
  }

  build(): TxnRequest {
    return new Transaction(this.#compare, this.#success, this.#failure);
  }
}

class TransactionExecutor {
  readonly #store: MultiVersionStore;

  constructor(store: MultiVersionStore) {
    this.#store = store;
  }

  execute(request: TxnRequest): TxnResponse {
    const revisionBefore = this.#store.revision;
    const succeeded = this.#allHold(request.compare);
    const operations = [...(succeeded ? request.success : request.failure)];
    checkRevisions(this.#store, operations);
    const responses: ResponseOp[] = [];
    const write = this.#store.write();
    let revision: number;
    try {
      for (const operation of operations) {
        responses.push(runOperation(write, operation));
      }
    } finally {
      revision = write.end();
    }
    return new TxnResult(revisionBefore, revision, succeeded, responses);
  }

  #allHold(conditions: readonly Compare[]): boolean {
    for (const condition of conditions) {
      const found = this.#store.range(condition.key).kvs;
      if (!holds(condition, found.length > 0 ? found[0] : undefined)) {
        return false;
      }
    }
    return true;
  }
}

class TxnResult implements TxnResponse {
  readonly revisionBefore: number;
  readonly revision: number;
  readonly succeeded: boolean;
  readonly #responses: ResponseOp[];

  constructor(
    revisionBefore: number,
    revision: number,
    succeeded: boolean,
    responses: ResponseOp[],
  ) {
    this.revisionBefore = revisionBefore;
    this.revision = revision;
    this.succeeded = succeeded;
    this.#responses = [...responses];
  }

  get responses(): readonly ResponseOp[] {
    return [...this.#responses];
  }

  hasChangedStore(): boolean {
    return this.revision !== this.revisionBefore;
  }
}

class AttemptResult implements Attempt {
  readonly debugKey: string;
  readonly #answer: TxnResponse;

  private constructor(key: string, answer: TxnResponse) {
    this.debugKey = key;
    this.#answer = answer;
  }

  static from(key: string, answer: TxnResponse): AttemptResult {
    return new AttemptResult(key, answer);
  }

  get succeeded(): boolean {
    return this.#answer.succeeded;
  }

  get revision(): number {
    return this.#answer.revision;
  }

  get current(): KeyValue | undefined {
    if (this.succeeded) {
      return undefined;
    }
    return foundIn(this.#answer)[0];
  }
}

class WaitTarget {
  readonly key: string;
  readonly startRevision: number;

  constructor(key: string, startRevision: number) {
    this.key = key;
    this.startRevision = startRevision;
  }
}

class LockClaim implements Claim {
  readonly key: string;
  readonly createRevision: number;
  readonly queuePosition: number;
  readonly #waitFor: WaitTarget | undefined;

  constructor(own: KeyValue, queuePosition: number, waitFor: WaitTarget | undefined) {
    this.key = own.key;
    this.createRevision = own.createRevision;
    this.queuePosition = queuePosition;
    this.#waitFor = waitFor;
  }

  get held(): boolean {
    return this.queuePosition === 0;
  }

  get waitFor(): WaitTarget | undefined {
    return this.#waitFor;
  }
}
