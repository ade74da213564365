import type { Extension } from '../../inputs/assignment/late-policy.ts';
import { withSource } from '../../inputs/assignment/roster-learner.ts';
import type { ManualExtension } from '../../store/adjustments.ts';
import type { ClassSubmissions } from './class-submissions.ts';

/** The active manual extensions by student id. They override those in the roster. */
export type ManualExtensions = ReadonlyMap<string, ManualExtension>;

/** Applies a student's manual extension, if they have one. */
export function withExtension<Learner extends { id: string; extension: Extension | null }>(
  learner: Learner,
  extensions?: ManualExtensions,
): Learner {
  const manual = extensions?.get(learner.id);
  return manual ? { ...learner, extension: manual.extension } : learner;
}

/**
 * Applies manual extensions, for use in questions and notes only. Stored submission times must not
 * depend on an extension that can be removed later.
 */
export function applyManualExtensions(
  discovered: ClassSubmissions,
  extensions?: ManualExtensions,
): ClassSubmissions {
  const learners = discovered.learners.map((learner) => {
    const { extension } = extensions?.get(learner.person.id) ?? {};
    if (extension === undefined) return learner;
    return { ...learner, person: withSource(learner.person, '`class extend`', { extension }) };
  });
  return { ...discovered, learners };
}
