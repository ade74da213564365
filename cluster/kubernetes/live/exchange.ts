// The messages between the daemon and the core. The core is the sandboxed process that runs the
// Kubernetes components, and the daemon does all of its I/O, including running each node's
// containers (its machine). In each exchange, the daemon sends a `CoreInput` and gets a
// `CoreOutput` back. The core does nothing in between.
import type { MachineCommand, MachineEvent, Write } from '#kubernetes-logic';
import type { ExternalCall, ExternalResponse } from '../apiserver/admission/external-calls.ts';
import type { WebRequest, WebResponse } from '../http/web-request.ts';
import type { LoadedImageName } from '../node/images/loaded-images.ts';
import type { UsageReport } from '../node/metrics/metrics-server.ts';
import type { PartName } from '../parts.ts';
import type { EtcdCall, EtcdResponse } from './etcd-call.ts';

/** An HTTP request to the apiserver. */
export interface WebCall {
  readonly id: number;
  readonly web: WebRequest;
  /** Responses to the external calls, such as webhooks, that this request had to wait for. */
  readonly externalResponses?: readonly ExternalResponse[];
  /** Marks a watch that flow control already admitted in a previous core. */
  readonly isResumed?: true;
}

/**
 * A client's request. The response has the same `id`. `deed` injects or reverts a failure.
 * Requests and responses also cross the control socket, where the daemon may be an older version,
 * so their field names must stay stable.
 */
export type CoreRequest = { readonly id: number } & (
  | WebCall
  /** The response to one of `CoreOutput.calls`. */
  | { readonly externalResponse: ExternalResponse }
  | { readonly etcd: EtcdCall }
  /** Resolves a connection to a Service address to a Pod. */
  | { readonly dial: Dial }
  /** A query to a component, such as a DNS lookup. */
  | { readonly question: ComponentQuery }
  /** Closes the stream with this request id, because its client disconnected. */
  | { readonly hangUp: number }
  | { readonly deed: Interference }
  /**
   * Starts or stops recording calls for a scene, and returns the calls recorded since the last such
   * request.
   */
  | { readonly tap: TapFilter | null }
  | { readonly goalTap: GoalTapCommand }
);

/**
 * A filter starts or continues recording calls for a goal. `stop` returns the calls and keeps them,
 * and `clear` discards them.
 */
export type GoalTapCommand = TapFilter | 'read' | 'stop' | 'clear';

/**
 * Selects which calls to the learner's files are recorded for a scene (a visualization of what
 * their code does) or a goal.
 */
export interface TapFilter {
  /** Function names, by exercise. */
  readonly calls: Readonly<Record<string, readonly string[]>>;
  /** A substring that the serialized call must contain. */
  readonly about: string;
}

/** A query to a component from outside the core. */
export interface ComponentQuery {
  /** The component's name, such as `cluster DNS`, or `core` for an ID that changes on restart. */
  readonly to: string;
  /** Plain data in a format that the component defines. */
  readonly about: unknown;
}

/** A connection attempt. */
export interface Dial {
  /** The client Pod's node and IP. Both are absent for a client outside the cluster. */
  readonly node?: string;
  readonly source?: string;
  readonly address: string;
  readonly port: number;
  /** Defaults to TCP. */
  readonly protocol?: 'udp';
  /** A number from 0 to 1 that chooses among probabilistic rules. Random by default. */
  readonly dice?: number;
}

/** A failure to inject or revert, to see how the cluster reacts. */
export type Interference =
  | { readonly do: 'cut-node' | 'reconnect-node'; readonly node: string }
  | { readonly do: 'stop-member' | 'start-member'; readonly member: number }
  /** A node name such as `node-1` refers to that node's kubelet. */
  | { readonly do: 'stop-component' | 'start-component'; readonly component: string }
  /** Scales the control plane down, so that a small load is enough to overwhelm it. */
  | {
      readonly do: 'shrink';
      /** etcd's `--quota-backend-bytes`. */
      readonly etcdQuotaBytes?: number;
      /** A request keeps its flow control seat for as long as its response takes at this rate. */
      readonly seatBytesPerSecond?: number;
    };

/** Everything that a live cluster receives in one exchange. */
export interface CoreInput {
  /** In epoch milliseconds. */
  readonly now: number;
  /**
   * An apiserver request gets no response while it waits for a flow control seat (a concurrency
   * slot). It's later either rejected or listed in `seated`.
   */
  readonly requests: readonly CoreRequest[];
  /**
   * Further requests, without their bodies. They join the flow control queue but don't run in this
   * exchange.
   */
  readonly announced?: readonly WebCall[];
  /**
   * If false, flow control doesn't run, so announced requests, lease renewals and queued requests
   * stay pending.
   */
  readonly dispatches?: boolean;
  /** Events from each node's machine, by node name. */
  readonly machineEvents: Readonly<Record<string, readonly MachineEvent[]>>;
  /** All loaded images. Sent to a new core, and whenever they change. */
  readonly loadedImages?: readonly LoadedImageName[];
  /** Container resource usage per node. Sent periodically. */
  readonly usage?: readonly UsageReport[];
  /** The components that get a turn to do their pending work, after the requests are handled. */
  readonly turns: 'all' | readonly string[];
  /** If false, open streams aren't read until the next exchange. */
  readonly streams?: boolean;
  /** Requests a full snapshot of etcd. */
  readonly snapshot?: boolean;
}

/** The response to a `CoreRequest`. `told` holds the result of a `question` or `tap` request. */
export type CoreResponse = {
  readonly id: number;
} /** If `streams` is true, the rest of the body follows in later outputs. */ & (
  | { readonly web: Omit<WebResponse, 'stream'>; readonly streams: boolean }
  /** The request hasn't run yet. Send it again with the responses to these external calls. */
  | { readonly awaits: readonly ExternalCall[] }
  | { readonly etcd: EtcdResponse }
  /** The connection's destination, unless it was refused or dropped. */
  | { readonly dial: { readonly address: string; readonly port: number } | 'refused' | 'dropped' }
  | { readonly told: unknown }
  | { readonly done: true }
  /** A component threw an error. */
  | { readonly failed: string }
);

/** The next chunk of a streamed response body or an etcd watch. */
export interface StreamChunk {
  readonly id: number;
  readonly text: string;
  readonly ended: boolean;
}

/** A record of one write through the apiserver. */
export interface WriteRecord extends Pick<Write, 'by' | 'verb' | 'resource' | 'key' | 'revision'> {
  readonly at: number;
  /** True if the request came from outside the cluster rather than from a component. */
  readonly byUser: boolean;
  /**
   * The exercise whose code made the request. Absent for users and for components that aren't
   * exercises.
   */
  readonly part?: PartName;
}

/** How many times one of the learner's files was called. */
export interface CallCount {
  readonly at: number;
  readonly exercise: string;
  readonly calls: number;
}

/** A component threw an error or returned an invalid result. */
export interface ComponentFailure {
  readonly at: number;
  /** The component's name, such as `scheduler` or `apiserver`. */
  readonly component: string;
  /** Includes the stack trace, which can point into the learner's code. */
  readonly error: string;
  /** The request that it was handling. */
  readonly request?: string;
}

/** Everything that a live cluster produces in one exchange. */
export interface CoreOutput {
  /** etcd log entries that must be on disk before any response is sent. */
  readonly log: readonly string[];
  readonly responses: readonly CoreResponse[];
  /** Ids of requests that now have a flow control seat. They run when they're sent again. */
  readonly seated?: readonly number[];
  readonly chunks: readonly StreamChunk[];
  readonly commands: Readonly<Record<string, readonly MachineCommand[]>>;
  /** External calls that components need the daemon to make. */
  readonly calls?: readonly ExternalCall[];
  /**
   * The serialized runtime state of each node where it changed, so that the next core can resume
   * from it.
   */
  readonly runtimeStates: Readonly<Record<string, string>>;
  readonly writes: readonly WriteRecord[];
  readonly callCounts?: readonly CallCount[];
  readonly failures: readonly ComponentFailure[];
  /** True if something changed, so another turn has work to do. */
  readonly busy: boolean;
  readonly snapshot?: readonly string[];
}
