import type {
  CompactionResponse,
  DeleteRangeResponse,
  EtcdErrorCode,
  LeaseGrantResponse,
  LeaseKeepAliveResponse,
  LeaseRevokeResponse,
  LeaseTimeToLiveResponse,
  PutResponse,
  RangeResponse,
  TxnResponse,
  WatchOptions,
} from 'course/kit';
import type { FilteredRangeOptions } from '../etcd/filter-range.ts';
import type { MemberStatus } from '../etcd/member-status.ts';
import type { Write } from '../etcd/write.ts';

/**
 * A call to the etcd API. In keys and values, bytes that aren't valid UTF-8 are encoded as lone
 * surrogates, from U+DC80 for 0x80 to U+DCFF.
 */
export type EtcdCall =
  | Write
  | { readonly call: 'range'; readonly key: string; readonly options?: FilteredRangeOptions }
  | EtcdWatchCall
  | { readonly call: 'keepAlive' | 'timeToLive'; readonly lease: number }
  | { readonly call: 'leases' | 'status' | 'alarms' }
  | { readonly call: 'raiseAlarm' | 'disarm' | 'defragment'; readonly member: number }
  /** Transfers leadership to a member. */
  | { readonly call: 'moveLeader'; readonly member: number };

/** Opens a watch. Its responses are streamed as JSON, one WatchResponse at a time. */
export interface EtcdWatchCall {
  readonly call: 'watch';
  readonly key: string;
  readonly options?: WatchOptions;
  /**
   * Requests an empty response whenever the watcher advances. All events up to that response's
   * revision have already been sent.
   */
  readonly reportsProgress?: boolean;
}

/** The result type of each call. */
export interface EtcdResults {
  put: PutResponse;
  range: RangeResponse;
  deleteRange: DeleteRangeResponse;
  txn: TxnResponse;
  compact: CompactionResponse;
  /** The current revision. Without a start revision, the watch begins right after it. */
  watch: { readonly revision: number };
  grant: LeaseGrantResponse;
  revoke: LeaseRevokeResponse;
  keepAlive: LeaseKeepAliveResponse;
  timeToLive: LeaseTimeToLiveResponse;
  leases: readonly number[];
  status: readonly MemberStatus[];
  /** The members that have raised the NOSPACE alarm. */
  alarms: readonly number[];
  /** This and `disarm` return the members whose alarm they raised or cleared. */
  raiseAlarm: readonly number[];
  disarm: readonly number[];
  defragment: object;
  /** The new leader, which differs from the requested member if that member is down. */
  moveLeader: { readonly leader: number };
}

/**
 * The outcome of a call: a value, an etcd error code (`refused`), or `unavailable` if there is no
 * quorum.
 */
export type EtcdResponse =
  /**
   * Includes the store revision and Raft term after the call, which etcd puts in every response
   * header.
   */
  | {
      readonly value: EtcdResults[keyof EtcdResults];
      readonly revision: number;
      readonly term: number;
    }
  | { readonly refused: EtcdErrorCode }
  | { readonly unavailable: string };
