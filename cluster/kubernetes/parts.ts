import type { ExerciseModules } from './found/exercises.ts';

/**
 * The finished files that make up the cluster, by exercise: the references, or the learner's. Exercises of `start` are for
 * beginners and are no part of it.
 */
export type ClusterParts = Omit<ExerciseModules, `start/${string}`>;

/** An exercise whose file can play a part. */
export type PartName = keyof ClusterParts;
