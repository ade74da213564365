import type { GoalCluster } from '../goal-cluster.ts';
import type { Village } from './village.ts';

/** What a player does to a goal's cluster. Each goal has a `solution` and a `nearMiss` in its plays.ts. */
export type Play = (cluster: GoalCluster, village: Village) => Promise<void>;
