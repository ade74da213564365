import type { GoalCluster } from '../goal-cluster.ts';
import type { GoalHarness } from './goal-harness.ts';

/** The part of the harness that an attempt may use, because solutions also run on a live cluster. */
export type AttemptHarness = Pick<
  GoalHarness,
  'advanceSeconds' | 'backgroundTask' | 'replayWatch' | 'restore'
>;

/**
 * A scripted attempt at a goal, acting as a learner would. Each goal's plays.ts exports two: a
 * `solution` and a `nearMiss` that must not pass.
 */
export type GoalAttempt = (cluster: GoalCluster, harness: AttemptHarness) => Promise<void>;
