import type { LoggedCall } from './logged-call.ts';
import type { Batch, Outcome, Step } from './protocol.ts';
import { ignoreSharedObjects } from './shared-objects.ts';
import type { Wire } from './wire.ts';

const { parse } = JSON;

/** The raw text of a batch's request and reply. */
interface BatchTexts {
  readonly message: string;
  readonly text: string;
}

/**
 * Creates a log entry for each step of a batch. Values are parsed from the frames only when they're
 * printed.
 */
export function createStepCalls(
  steps: readonly Step[],
  labels: readonly string[],
  outcomes: readonly Outcome[],
  { message, text }: BatchTexts,
): LoggedCall[] {
  return steps.map((step, i) => {
    const sent = () => (parse(message) as Batch).steps[i]!;
    const showsOutcome = step.op !== 'construct' || 'threw' in outcomes[i]!;
    const outcome = showsOutcome ? () => parse(text).value[i] : null;
    return { by: 'test', label: labels[i]!, args: getLazyArguments(step, sent), outcome };
  });
}

/**
 * Returns how many steps would have run if they had been made one at a time: all up to and
 * including the first that threw.
 */
export function countExecutedSteps(outcomes: readonly Outcome[]): number {
  const failed = outcomes.findIndex((outcome) => 'threw' in outcome);
  return failed < 0 ? outcomes.length : failed + 1;
}

/** Returns a lazy reader for a step's arguments. An assigned value counts as one argument. */
export function getLazyArguments(step: Step, read: () => Step): LoggedCall['args'] {
  if (step.op === 'read') return null;
  return () => {
    const sent = read();
    return 'value' in sent
      ? [ignoreSharedObjects(sent.value)]
      : 'args' in sent
        ? (sent.args as Wire)
        : [];
  };
}
