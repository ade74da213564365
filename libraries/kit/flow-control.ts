/** A class of requests, such as those from nodes. Upstream: k8s.io/api/flowcontrol/v1, PriorityLevelConfiguration. */
export interface PriorityLevel {
  readonly name: string;
  /** Its share of the seats, relative to the other levels. At least 1. */
  readonly shares: number;
  /** How many of its requests can wait. If 0, a request starts immediately or is rejected. */
  readonly maxWaiting: number;
  /** How many requests per flow can wait. At most `maxWaiting`. */
  readonly maxWaitingPerFlow: number;
}

/** An apiserver's concurrency limit and priority levels. */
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
  /** The sender, such as a user. The same string in another level is a different flow. */
  readonly flow: string;
}

/** A decision about a request, which waits until it gets one. */
export type FlowDecision =
  | { readonly id: number; readonly do: 'start' }
  | {
      readonly id: number;
      readonly do: 'refuse';
      /** The HTTP status code and headers of the response. */
      readonly code: number;
      readonly headers: Readonly<Record<string, string>>;
    };
