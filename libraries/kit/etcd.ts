// The interfaces between etcd's components, and between etcd and the rest of the cluster. Names follow etcd 3.4's rpc.proto
// and kv.proto. Every call is synchronous.
//
// Once an object has been passed or returned, neither side modifies it, so a revision's contents never change. A store may
// therefore return its own objects, and callers may keep them.

/** One version of a key (`mvccpb.KeyValue`). The key is never empty, but the value may be. */
export interface KeyValue {
  readonly key: string;
  readonly value: string;
  /** The revision of the put that most recently created the key. */
  readonly createRevision: number;
  /** The revision of the put that wrote this version. */
  readonly modRevision: number;
  /** Puts since the key was last created, including this one: 1 for a new key. */
  readonly version: number;
  /** The ID of the key's lease, or 0 for none. */
  readonly lease: number;
}

const messages = {
  /** The request has an empty key. */
  EmptyKey: 'etcdserver: key is not provided',
  /** A put asks to keep the value or lease of a key that doesn't exist. */
  KeyNotFound: 'etcdserver: key not found',
  /** A put provides a value but also asks to keep the old one. */
  ValueProvided: 'etcdserver: value is provided',
  /** A put provides a lease but also asks to keep the old one. */
  LeaseProvided: 'etcdserver: lease is provided',
  /** One of a transaction's lists has more than 128 entries. */
  TooManyOps: 'etcdserver: too many operations in txn request',
  /** A transaction writes the same key twice. */
  DuplicateKey: 'etcdserver: duplicate key given in txn request',
  /** The requested revision is below the compacted revision. List again and continue from there. */
  Compacted: 'etcdserver: mvcc: required revision has been compacted',
  /** The store hasn't reached the requested revision yet. */
  FutureRev: 'etcdserver: mvcc: required revision is a future revision',
  /** The database is full. Deletions are still accepted. */
  NoSpace: 'etcdserver: mvcc: database space exceeded',
  /** The lease was never granted, was revoked or has expired. */
  LeaseNotFound: 'etcdserver: requested lease not found',
  /** The requested lease ID is already in use. */
  LeaseExist: 'etcdserver: lease already exists',
  /** The requested TTL is more than 9,000,000,000 seconds. */
  LeaseTTLTooLarge: 'etcdserver: too large lease TTL',
} as const;

/** Identifies an etcd error, using etcd's own name without the `Err` prefix. */
export type EtcdErrorCode = keyof typeof messages;

/** etcd rejected a request and changed nothing. The message matches what etcd 3.4's clients print. */
export class EtcdError extends Error {
  override readonly name = 'EtcdError';
  constructor(readonly code: EtcdErrorCode) {
    super(messages[code]);
  }
}

/** A `rangeEnd` that selects every key from `key` onward. */
export const fromKey = '\0';

/** Returns the `rangeEnd` for exactly the keys starting with `prefix`. Clients need it because etcd has only ranges. */
export function prefixEnd(prefix: string): string {
  const points = Array.from(prefix, (character) => character.codePointAt(0) as number);
  for (let last = points.pop(); last !== undefined; last = points.pop()) {
    if (last < 0x10ffff) return String.fromCodePoint(...points, successor(last));
  }
  return fromKey;
}

/** Returns the next code point, skipping the surrogates U+D800 to U+DFFF. */
function successor(point: number): number {
  return point === 0xd7ff ? 0xe000 : point + 1;
}

/** Selects keys from `key` up to but not including `rangeEnd`, in byte order. Without `rangeEnd`, it selects only `key`. */
export interface KeyRange {
  /** Never empty. Use `fromKey` for all keys from `key` onward. */
  readonly rangeEnd?: string;
}

export interface PutOptions {
  /** The lease to attach the key to. If 0 or absent, any previous lease is dropped. */
  readonly lease?: number;
  /** Keeps the key's current lease. `lease` must then be absent or 0. Stores without lease support ignore this. */
  readonly ignoreLease?: boolean;
  /** Requests the version that the put replaces. */
  readonly prevKv?: boolean;
}

export interface PutResponse {
  /** The revision that the put created. */
  readonly revision: number;
  /** The previous version, if requested and the key existed. */
  readonly prevKv?: KeyValue;
}

export interface RangeOptions extends KeyRange {
  /** The revision to read at. If 0 or absent, reads the current state. */
  readonly revision?: number;
  /** The most keys to return. 0 or absent means all. */
  readonly limit?: number;
  /** The sort order, applied before the limit. Defaults to ascending by key. */
  readonly sort?: { readonly target: SortTarget; readonly order: 'ascend' | 'descend' };
  /** Returns every value as ''. */
  readonly keysOnly?: boolean;
  /** Returns only `count`. */
  readonly countOnly?: boolean;
}

export type SortTarget = 'key' | 'version' | 'create' | 'mod' | 'value';

export interface RangeResponse {
  /** The store's revision when it served the request, even if an older revision was read. */
  readonly revision: number;
  readonly kvs: readonly KeyValue[];
  /** The number of keys in the range, regardless of the limit. */
  readonly count: number;
  /** True if the limit excluded some keys. */
  readonly more: boolean;
}

export interface DeleteRangeOptions extends KeyRange {
  /** Requests the deleted versions. */
  readonly prevKv?: boolean;
}

export interface DeleteRangeResponse {
  /** The store's revision after the request. It increases only if something was deleted. */
  readonly revision: number;
  /** The number of keys deleted. */
  readonly deleted: number;
  /** The deleted versions in key order, if they were requested. */
  readonly prevKvs?: readonly KeyValue[];
}

export interface CompactionResponse {
  /** The store's revision, which compaction doesn't change. */
  readonly revision: number;
}

/** Reads and writes keys. See `EtcdErrorCode` for the errors. */
export interface KeyOperations {
  /** Throws EmptyKey. */
  put(key: string, value: string, options?: PutOptions): PutResponse;
  /** Throws EmptyKey, or Compacted or FutureRev for `options.revision`. */
  range(key: string, options?: RangeOptions): RangeResponse;
  /** Throws EmptyKey. */
  deleteRange(key: string, options?: DeleteRangeOptions): DeleteRangeResponse;
}

/**
 * An open write transaction (`mvcc.TxnWrite`). All its changes share one revision, the one after the revision it started
 * at, and other readers see either all of them or none. Its own ranges see its writes so far, and report the new `revision`
 * once it has made a change. The caller must end it exactly once, before another is opened.
 */
export interface WriteTxn extends KeyOperations {
  /** Makes the changes visible and returns the store's revision, which stays the same if nothing changed. */
  end(): number;
}

/**
 * A change to a key (`mvccpb.Event`). For a DELETE, `kv` has only `key` and `modRevision` (the revision of the deletion)
 * set. Its other fields are '' or 0.
 */
export interface KeyValueEvent {
  readonly type: 'PUT' | 'DELETE';
  readonly kv: KeyValue;
  /** The key's state one revision earlier, if requested, unless it didn't exist or that revision is compacted. */
  readonly prevKv?: KeyValue;
}

/** What a watch hub needs from a store: its changes and the range of revisions they cover. */
export interface ChangeHistory {
  /** The revision of the last completed write, or 1 for none. */
  readonly revision: number;
  /** The revision of the last compaction, or 0 for none. */
  readonly compactRevision: number;
  /**
   * Returns every completed change at or after `fromRevision`, in order and without `prevKv`, or [] if there are none.
   * Throws Compacted if `fromRevision` is at or below `compactRevision`, as some would be missing.
   */
  changes(fromRevision: number): readonly KeyValueEvent[];
  range(key: string, options?: RangeOptions): RangeResponse;
}

/** The multi-version store behind etcd's API (`mvcc.KV`). Watches, transactions and leases are built on it. */
export interface MultiVersionStore extends KeyOperations, ChangeHistory {
  /** Opens a write transaction. Until it ends, the caller must write only through it. */
  write(): WriteTxn;
  /**
   * Discards history that no read at or after `revision` can need. Throws Compacted if `revision` is at or below
   * `compactRevision`, and FutureRev if it's above the store's revision.
   */
  compact(revision: number): CompactionResponse;
}

/**
 * A condition in a transaction. Values are compared byte by byte. For a key that doesn't exist, every numeric target is 0
 * and every condition on the value fails.
 */
export type Compare = { readonly key: string; readonly result: '=' | '!=' | '>' | '<' } & (
  | { readonly target: 'version' | 'create' | 'mod' | 'lease'; readonly than: number }
  | { readonly target: 'value'; readonly than: string }
);

/** An operation in a transaction. */
export type RequestOp =
  | ({ readonly op: 'put'; readonly key: string; readonly value: string } & PutOptions)
  | ({ readonly op: 'range'; readonly key: string } & RangeOptions)
  | ({ readonly op: 'deleteRange'; readonly key: string } & DeleteRangeOptions);

/** Runs `success` if all of `compare` holds, and `failure` otherwise. Each may be empty. */
export interface TxnRequest {
  readonly compare: readonly Compare[];
  readonly success: readonly RequestOp[];
  readonly failure: readonly RequestOp[];
}

/** Each operation that runs returns one of these, in order. */
export type ResponseOp = PutResponse | RangeResponse | DeleteRangeResponse;

export interface TxnResponse {
  /** The store's revision after the transaction. It increases only if something changed. */
  readonly revision: number;
  /** True if `success` ran. */
  readonly succeeded: boolean;
  readonly responses: readonly ResponseOp[];
}

export interface WatchOptions extends KeyRange {
  /** The first revision to report, past or future. If 0 or absent, the store's next revision when `watch` is called. */
  readonly startRevision?: number;
  /** Whether to include each event's previous version. */
  readonly prevKv?: boolean;
  /** Filters out puts, deletions or both. */
  readonly filters?: readonly ('noput' | 'nodelete')[];
}

/** A batch of events for a watcher. The events of one revision are never split across responses. */
export interface WatchResponse {
  readonly watchId: number;
  /** The store's revision when the response was created. */
  readonly revision: number;
  /** Oldest first. Never empty unless `canceled` is set. */
  readonly events: readonly KeyValueEvent[];
  /** True in the final response when etcd cancels the watcher. */
  readonly canceled?: boolean;
  /** With `canceled`: history below this revision is gone, and the watcher needed it. List, then watch from there. */
  readonly compactRevision?: number;
}

/** A watcher is a cursor over a key or range. It replays history, then follows new events, with no gaps or duplicates. */
export interface Watchable {
  /** Starts a watcher and returns its ID, which is never reused. It rejects nothing: `drain` reports a compacted start revision. */
  watch(key: string, options?: WatchOptions): number;
  /**
   * Returns the watcher's unseen responses in order, or [] if there are none or it doesn't exist. A watcher that falls
   * behind a compaction gets one `canceled` response and ends.
   */
  drain(watchId: number): readonly WatchResponse[];
  /** Cancels a watcher, so it gets no more events. Does nothing if it doesn't exist. */
  cancel(watchId: number): void;
}

/** The subset of etcd that the apiserver's registry uses. */
export interface KeyValueStore extends KeyOperations, Watchable {
  /** Throws EmptyKey, DuplicateKey or TooManyOps, or Compacted or FutureRev for a range. */
  txn(request: TxnRequest): TxnResponse;
  /** Throws Compacted or FutureRev. */
  compact(revision: number): CompactionResponse;
}
