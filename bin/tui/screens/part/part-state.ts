import type { StatsByExercise } from '../../../built/built.ts';

/** What the learner has built: one part of the cluster, or all of it, which becomes the end of a way once that is reached. */
export interface PartState {
  readonly kind: 'part';
  /** Id of the component; null for the whole cluster. */
  readonly component: string | null;
  /** Of the learner's files, once they are measured. */
  readonly figures: StatsByExercise;
  /** First line that is visible. */
  readonly top: number;
}

/** The screen as it is when it opens. */
export function createPartState(component: string | null): PartState {
  return { kind: 'part', component, figures: {}, top: 0 };
}
