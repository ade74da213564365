import type { StoryCluster } from '../story-cluster.ts';

/**
 * One chapter of the story: something happens to the cluster, which then has to reach an expected
 * state.
 */
export interface Chapter {
  readonly title: string;
  /** Performs the chapter's action and returns sentences that describe it. */
  start(cluster: StoryCluster): string[];
  /**
   * Describes how the cluster still differs from the expected state, or returns undefined once it's
   * there.
   */
  describePending(cluster: StoryCluster): string | undefined;
  /** Describes a broken invariant, if any. It's checked after every round. */
  findViolation?(cluster: StoryCluster): string | undefined;
  /** Returns sentences about the outcome. */
  summarize?(cluster: StoryCluster): string[];
  /** The chapter only sets up the next one, so it's narrated only if it fails. */
  readonly isPrelude?: true;
  /** How long the cluster may take, in simulated time. */
  readonly timeoutSeconds: number;
  /** The simulated seconds per round while no component is writing. Defaults to 1. */
  readonly idleRoundSeconds?: number;
}
