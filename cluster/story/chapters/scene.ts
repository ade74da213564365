import type { StoryCluster } from '../story-cluster.ts';

/** One event in the life of the cluster, and what has to come of it. */
export interface Scene {
  readonly title: string;
  /** Somebody does something to the cluster; says what, in sentences. */
  begin(cluster: StoryCluster): string[];
  /** What is still missing until the cluster is as it should be; undefined when nothing is. */
  missing(cluster: StoryCluster): string | undefined;
  /** What must never be, in any moment of the scene; undefined while all is well. */
  wrong?(cluster: StoryCluster): string | undefined;
  /** What is to be said of the outcome. */
  end?(cluster: StoryCluster): string[];
  /** It only prepares the next scene, so it is told only if it goes wrong. */
  readonly isPrelude?: true;
  /** How long the cluster may take, in seconds on its clock. */
  readonly patience: number;
  /** How fast time passes while no part writes anything, in seconds a round; 1 when absent. */
  readonly pace?: number;
}
