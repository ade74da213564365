import type { MachineCommand, MachineEvent, Write } from '#small-cluster';
import type { OutsideAnswer, OutsideCall } from '../apiserver/admission/outside-calls.ts';
import type { WebAnswer, WebRequest } from '../http/web-request.ts';
import type { UsageReport } from '../node/metrics/metrics-server.ts';
import type { PartName } from '../parts.ts';
import type { EtcdAnswer, EtcdCall } from './etcd-call.ts';

/** A request to the apiserver. */
export interface WebCall {
  readonly id: number;
  readonly web: WebRequest;
  /** The answers from outside for which it had to wait. */
  readonly heard?: readonly OutsideAnswer[];
  /** A watch that had its seat in an earlier core. */
  readonly isResumed?: true;
}

/** A client's request; `id` comes back in the answer. */
export type Request = { readonly id: number } & (
  | WebCall
  /** An answer to one of `calls`. */
  | { readonly heard: OutsideAnswer }
  | { readonly etcd: EtcdCall }
  /** A connection to a Service's address: which Pod gets it? */
  | { readonly dial: Dial }
  /** A question to a component, such as a name to look up. */
  | { readonly question: Question }
  /** The client of a stream has gone. */
  | { readonly hangUp: number }
  | { readonly deed: Interference }
  /** A scene listens, or stops. It is told the calls since its last request. */
  | { readonly tap: TapWish | null }
);

/** Which calls of the learner's files a scene wants to hear. */
export interface TapWish {
  /** Their names, by exercise. */
  readonly calls: Readonly<Record<string, readonly string[]>>;
  /** A text that their values must contain. */
  readonly about: string;
}

/** What the world outside wants to know of a component. */
export interface Question {
  /** Its name: `cluster DNS`. */
  readonly to: string;
  /** Plain data, in the component's own form. */
  readonly about: unknown;
}

/** Somebody opens a connection. */
export interface Dial {
  /** The node of the Pod that does it, and the Pod's address; absent for a client outside of the cluster. */
  readonly node?: string;
  readonly source?: string;
  readonly address: string;
  readonly port: number;
  /** Absent: tcp. */
  readonly protocol?: 'udp';
  /** From 0 to 1, where the rules leave it to chance. Absent: the cluster throws them. */
  readonly dice?: number;
}

/** What somebody does to the cluster's machines, to see what becomes of it. */
export type Interference =
  | { readonly do: 'cut-node' | 'reconnect-node'; readonly node: string }
  | { readonly do: 'stop-member' | 'start-member'; readonly member: number }
  /** `node-1` is the kubelet of that node. */
  | { readonly do: 'stop-component' | 'start-component'; readonly component: string };

/** What the world tells a live cluster at once. */
export interface Input {
  /** Milliseconds since 1970. */
  readonly now: number;
  /** One to the apiserver gets no answer while it waits for a seat. Later it is refused, or it is `seated`. */
  readonly requests: readonly Request[];
  /** More requests, without their bodies. They only join the queues. */
  readonly announced?: readonly WebCall[];
  /** False: flow control has no turn. Announced requests, renewals of leases and those that wait for a seat stay as they are. */
  readonly dispatches?: boolean;
  /** By node. */
  readonly news: Readonly<Record<string, readonly MachineEvent[]>>;
  /** What the containers of each node use, now and then. */
  readonly usage?: readonly UsageReport[];
  /** Who has a turn after the requests: everybody, nobody, or those named. */
  readonly turns: 'all' | readonly string[];
  /** False: answers that go on wait until the next time. */
  readonly streams?: boolean;
  /** Asks for the whole state of etcd. */
  readonly snapshot?: boolean;
}

/** An answer to a request. */
export type Answer = {
  readonly id: number;
} /** With `streams`, more of the body comes in later outputs. */ & (
  | { readonly web: Omit<WebAnswer, 'stream'>; readonly streams: boolean }
  /** Nothing was done yet: the request has to come again, with the answer to this. */
  | { readonly awaits: readonly OutsideCall[] }
  | { readonly etcd: EtcdAnswer }
  /** Absent: the connection is refused, or nobody hears it. */
  | { readonly dial: { readonly address: string; readonly port: number } | 'refused' | 'dropped' }
  | { readonly told: unknown }
  | { readonly done: true }
  /** A part threw. */
  | { readonly failed: string }
);

/** More of a body, or of an etcd watch. */
export interface Piece {
  readonly id: number;
  readonly text: string;
  readonly ended: boolean;
}

/** Something was written: who asked the apiserver for what. */
export interface WriteNote extends Pick<Write, 'by' | 'verb' | 'resource' | 'key' | 'revision'> {
  readonly at: number;
  /** No component asked, but somebody outside of the cluster. */
  readonly byPerson: boolean;
  /** The exercise whose code asked; absent for people, and for components behind which no exercise stands. */
  readonly part?: PartName;
}

/** A file of the learner's was called. */
export interface WorkNote {
  readonly at: number;
  readonly exercise: string;
  readonly calls: number;
}

/** A part did what it must not: it threw, or its answer makes no sense. */
export interface Fault {
  readonly at: number;
  /** The component: `scheduler`, `apiserver`. */
  readonly component: string;
  /** With the stack, in which the learner's own lines can be found. */
  readonly error: string;
  /** What was asked of it. */
  readonly request?: string;
}

/** What a live cluster tells the world. */
export interface Output {
  /** Entries of etcd's log that are to be on disk before any of the answers is given. */
  readonly log: readonly string[];
  readonly answers: readonly Answer[];
  /** Requests that have got a seat. They run when they are sent again. */
  readonly seated?: readonly number[];
  readonly pieces: readonly Piece[];
  readonly orders: Readonly<Record<string, readonly MachineCommand[]>>;
  /** What components want to know from outside. */
  readonly calls?: readonly OutsideCall[];
  /** What the kubelets know of containers, where it has changed: for the next core. */
  readonly books: Readonly<Record<string, string>>;
  readonly writes: readonly WriteNote[];
  readonly work?: readonly WorkNote[];
  readonly faults: readonly Fault[];
  /** Whether something changed, so that another turn now has work to do. */
  readonly busy: boolean;
  readonly snapshot?: readonly string[];
}
