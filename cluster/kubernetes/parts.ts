import type { ExerciseModules } from './generated/exercises.ts';

/**
 * The modules that make up the cluster, by exercise ID. Each is a reference solution or the
 * learner's file. The introductory `start/` exercises aren't included.
 */
export type ClusterParts = Omit<ExerciseModules, `start/${string}`>;

/** The ID of an exercise whose module runs in the cluster. */
export type PartName = keyof ClusterParts;
