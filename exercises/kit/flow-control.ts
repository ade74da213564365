/**
 * A class of requests, such as those from nodes.
 * Upstream: k8s.io/api/flowcontrol/v1, PriorityLevelConfiguration.
 */
export interface PriorityLevel {
  readonly name: string;
  /** Its share of the seats, relative to the other levels. At least 1. */
  readonly shares: number;
  /**
   * The maximum number of its requests that can wait. If 0, a request either starts immediately or
   * is rejected.
   */
  readonly maxWaiting: number;
  /** The maximum number of waiting requests per flow. At most `maxWaiting`. */
  readonly maxWaitingPerFlow: number;
}

/** An apiserver's concurrency limit and the priority levels that share it. */
export interface FlowLimits {
  /** The number of requests that can run concurrently. At least 1. */
  readonly seats: number;
  readonly levels: readonly PriorityLevel[];
}

/** A request that has been classified by a FlowSchema. */
export interface FlowRequest {
  /** Unique among all requests. */
  readonly id: number;
  /** The name of its priority level. */
  readonly level: string;
  /** Identifies the sender, such as a user. The same string in a different level is a different flow. */
  readonly flow: string;
}

/** A decision to start or reject a request. The request waits until it gets one. */
export type FlowDecision =
  | { readonly id: number; readonly do: 'start' }
  | {
      readonly id: number;
      readonly do: 'refuse';
      /** The HTTP status code and headers of the response. */
      readonly code: number;
      readonly headers: Readonly<Record<string, string>>;
    };
