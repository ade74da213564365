import type { GoalCluster } from '../goal-cluster.ts';

/** One link in the chain of causes that the debrief shows. */
export interface Cause {
  /** One sentence that says which component did what. Mark it with `msg`. */
  readonly summary: string;
  /** The exercise whose code does this. If the learner's file ran, the debrief credits it. */
  readonly exercise?: string;
  /**
   * Returns what the cluster reported about it, such as an event or a metric, or undefined if there
   * is nothing yet. It's called after the setup and after each trial, until it finds something.
   */
  readonly findEvidence: (cluster: GoalCluster) => Promise<string | undefined>;
}

/** An outage's second stage and its debrief. The first stage is the goal's ordinary `check`. */
export interface OutageRules {
  /**
   * Says how the trial is worse than the first trigger, and what has to survive it. It's shown once
   * service is restored. Mark it with `msg`.
   */
  readonly challenge: string;
  /**
   * Fires a worse trigger and watches the service. Returns what went wrong, or undefined if the
   * service survived. If the trial is interrupted or times out, every request and pause rejects.
   */
  readonly trial: (
    cluster: GoalCluster,
    report: (progress: string) => void,
  ) => Promise<string | undefined>;
  /**
   * Turns the trigger off after every trial, however it ended. Must be idempotent, and may run in a
   * different process than the trial did.
   */
  readonly stopTrigger?: (cluster: GoalCluster) => Promise<void>;
  readonly causes: readonly Cause[];
}
