import type { ApiStatus, Node, Pod } from 'course/kit';

/** Startup options for a scheduler that joins a real cluster. */
export interface JoinedSchedulerOptions {
  readonly schedulerName: string;
  readonly seed: number;
}

/** An object in the real cluster that was added, updated or deleted. */
export type Change = { readonly isDeleted: boolean } & (
  | { readonly resource: 'nodes'; readonly object: Node }
  | { readonly resource: 'pods'; readonly object: Pod }
);

/**
 * The input for one turn, in which the scheduler applies the changes and then tries to schedule at
 * most one Pod.
 */
export interface Turn {
  readonly now: number;
  readonly changes: readonly Change[];
}

/**
 * The result of scheduling a Pod. `pod` is the Pod's key, and `reason` is for its PodScheduled
 * condition.
 */
export type Decision = { readonly pod: string; readonly message: string } & (
  | { readonly nodeName: string }
  | { readonly reason: 'Unschedulable' | 'SchedulerError' }
);

/** A request from the sandbox to its host to bind a Pod. */
export interface BindCall {
  readonly verb: 'bind';
  readonly resource: 'pods';
  readonly namespace: string;
  readonly name: string;
  /** The node's name. */
  readonly body: string;
}

/** The host's reply to a `BindCall`. */
export interface CallReply {
  readonly error?: ApiStatus;
}
