import type { Extension } from '../assignment/late-policy.ts';
import type { ClassSubmissions } from '../discovery/class-submissions.ts';
import type { ManualExtension } from '../store/adjustment-log.ts';

/** The extensions by hand that count, by learner. They stand above those of the roster. */
export type Extensions = ReadonlyMap<string, ManualExtension>;

/** Of all that were ever given, oldest first, the last one of each learner counts. */
export function listExtensions(given: readonly ManualExtension[]): Extensions {
  const last = new Map(given.map((one) => [one.learner, one]));
  return new Map([...last].filter(([, { extension }]) => extension !== null));
}

/** A learner with the extension that counts. */
export function withExtension<Learner extends { id: string; extension: Extension | null }>(
  learner: Learner,
  extensions?: Extensions,
): Learner {
  const given = extensions?.get(learner.id);
  return given ? { ...learner, extension: given.extension } : learner;
}

/** For questions and notes only. The times that a class keeps do not depend on an extension by hand, which can be taken back. */
export function extendArrivals(
  arrivals: ClassSubmissions,
  extensions?: Extensions,
): ClassSubmissions {
  const learners = arrivals.learners.map((one) => {
    return { ...one, person: withExtension(one.person, extensions) };
  });
  return { ...arrivals, learners };
}
