import type { LoggedCall } from './logged-call.ts';
import type { Batch, Outcome, Step } from './protocol.ts';
import { ignoreSharedObjects } from './shared-objects.ts';
import type { Wire } from './wire.ts';

const { parse, stringify } = JSON;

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
  let request: Batch | undefined;
  let reply: { value: Outcome[] } | undefined;
  // Decoding modifies a value, so each read needs its own copy.
  const readStep = (i: number): Step => {
    request ??= parse(message);
    return parse(stringify(request!.steps[i]));
  };
  const readOutcome = (i: number): Outcome => {
    reply ??= parse(text);
    return parse(stringify(reply!.value[i]));
  };
  return steps.map((step, i) => {
    const outcome = outcomes[i]!;
    const threw = 'threw' in outcome;
    return {
      by: 'test',
      label: labels[i]!,
      target: step.on,
      args: getLazyArguments(step, () => readStep(i)),
      outcome: step.op !== 'construct' || threw ? () => readOutcome(i) : null,
      threw,
      returned: threw ? undefined : ignoreSharedObjects(outcome.value),
      batchSize: steps.length > 1 ? steps.length : undefined,
    };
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
