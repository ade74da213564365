import type { GoalCluster } from '../goal-cluster.ts';
import type { GoalHarness } from './goal-harness.ts';

/**
 * A scripted attempt at a goal, acting as a learner would. Each goal's plays.ts exports two: a
 * `solution` and a `nearMiss` that must not pass.
 */
export type GoalAttempt = (cluster: GoalCluster, harness: GoalHarness) => Promise<void>;
