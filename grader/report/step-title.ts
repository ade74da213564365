import { plural, t } from '../../text/messages.ts';
import { type ExerciseEffort, estimateMinutes, type Step } from '../verdict/rules/steps.ts';

/**
 * Translates the title of a step or test group for display. The English title remains its id.
 * Exercises that use the same title share a translation, so it has to suit all of them.
 */
export function translateStepTitle(title: string): string {
  return t(`step::${title}`);
}

/** Translates the number in a stub's name for a step, such as `step 4` or `step 4: deleteRange`. */
export function translateAwaitedStep(step: string): string {
  const [, number, functions] = /^step (\d+)(?:: (.+))?$/.exec(step) ?? [];
  if (!number) return step;
  return functions
    ? t('step {number}: {functions}', { number, functions })
    : t('step {number}', { number });
}

/**
 * Reads the step number from the text after a bold title in a brief, such as ` (step 2: claimOf)`.
 * Any language's brackets and word order work, as long as the step's number is the first one.
 */
export function parseStepNumber(afterTitle: string): number | undefined {
  const digits = /^\s*\p{Ps}[^\d`\p{Pe}]*(\d+)/u.exec(afterTitle)?.[1];
  return digits === undefined ? undefined : Number(digits);
}

/** Names a step that's still to do, as in `step 4, Expectations, about 14 minutes`. */
export function formatOpenStep({ number, title, groups }: Step, exercise: ExerciseEffort): string {
  return plural(
    'step {number}, {title}, about {count} minute',
    'step {number}, {title}, about {count} minutes',
    estimateMinutes(exercise, groups),
    { number, title: translateStepTitle(title) },
  );
}
