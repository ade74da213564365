// The first four releases didn't save what a class was graded with. No migration can recover those
// files, so the teacher has to pass them once more, unless the class used the defaults.
import { createHash } from 'node:crypto';
import type { Exercise } from '../../../exercises/index.ts';
import { createDefaultAssignment } from '../../inputs/assignment/assignment.ts';
import type { GradingRules } from '../../inputs/assignment/grading-rules.ts';
import { ClassInputError } from '../../inputs/common/class-input-error.ts';
import { shortenPath } from '../../inputs/common/shorten-path.ts';

/** Hashes of the sorted exercise ids of each release that saved no setup. The list never grows. */
const earlyReleases: readonly string[] = [
  '46ea41f8d6b9', // 26 exercises
  '48f9b405b599', // 39 exercises
  '7cd1b0c606ab', // 41 exercises
  '1681afcfda41', // 44 exercises
];

/** Returns whether a class has exactly the exercises of a release that saved no setup. */
export function coversEarlyRelease({ exercises }: GradingRules): boolean {
  const ids = exercises.map(({ id }) => id).sort();
  return earlyReleases.includes(createHash('sha256').update(ids.join()).digest('hex').slice(0, 12));
}

/**
 * Throws ClassInputError if a class without a saved setup had a roster or an assignment that isn't
 * `provided` again.
 */
export function requireLegacyInputs(
  { rules, hasRoster }: { readonly rules: GradingRules; readonly hasRoster: boolean },
  catalog: readonly Exercise[],
  out: string,
  provided: { readonly roster: boolean; readonly assignment: boolean },
): void {
  const missing = [
    ...(hasRoster && !provided.roster ? ['roster'] : []),
    ...(provided.assignment || isDefaultAssignment(rules, catalog) ? [] : ['assignment']),
  ];
  if (missing.length === 0) return;
  throw new ClassInputError(
    `${shortenPath(out)} was graded by an older version, which didn't save the ${missing.join(' and the ')}. No grades were changed.`,
    `Add ${missing.map((one) => `--${one} FILE`).join(' and ')} one more time. After that, the settings will be remembered.`,
  );
}

function isDefaultAssignment(rules: GradingRules, catalog: readonly Exercise[]): boolean {
  const defaults = createDefaultAssignment(catalog);
  const fields = ['title', 'dueMs', 'feedback', 'attempts', 'count', 'weight'] as const;
  const ids = new Set(rules.exercises.map(({ id }) => id));
  const defaultPoints = new Map(
    defaults.exercises.map(({ exercise, points }) => [exercise.id, points]),
  );
  return (
    fields.every((field) => rules[field] === defaults[field]) &&
    !rules.excused.length &&
    (coversEarlyRelease(rules) || catalog.every(({ id }) => ids.has(id))) &&
    rules.exercises.every(({ id, points }) => (defaultPoints.get(id) ?? points) === points)
  );
}

/** The error for a class that has too little stored to regrade just one student. */
export function olderClassError(out: string): ClassInputError {
  return new ClassInputError(
    `${shortenPath(out)} was graded by an older version, which didn't save all of its inputs.`,
    `Grade it once more, and then try again: npx course class grade SUBMISSIONS --out ${shortenPath(out)}`,
  );
}
