import type { Pod } from 'course/kit';

/** The source or destination of a connection. */
export interface Peer {
  readonly ip: string;
  /** Identified by name, because a Pod can connect before its status shows its address. */
  readonly pod?: { readonly namespace: string; readonly name: string };
  /** A hypothetical Pod. Neither it nor its namespace has to exist. */
  readonly madeUp?: Pod;
}

/** A port on a Pod, a Service or a node. */
export interface Destination extends Peer {
  readonly port: number;
  readonly protocol: 'TCP' | 'UDP';
}

/** Asks which of the destinations in `to` the peers in `from` can't reach. */
export interface PolicyQuery {
  readonly from: readonly Peer[];
  readonly to: readonly Destination[];
  /**
   * True if the query is made ahead of any real connection. Such queries repeat often, so their
   * decisions are cached.
   */
  readonly isForecast?: boolean;
}

/**
 * For each peer in `from`, the indexes in `to` that it can't reach. A Service is included if all of
 * its endpoints are denied. Null if the component's caches haven't synced yet.
 */
export type PolicyQueryResult = readonly (readonly number[])[] | null;
