import { t } from '../../text/messages.ts';
import {
  SandboxLostError,
  SandboxUnavailableError,
  translateLoss,
} from '../boundary/loss-errors.ts';
import type { Part } from './part.ts';

/** The explanation of why the learner's code stopped a simulation. */
interface StopReason {
  readonly sentences: readonly string[];
  /** Where the learner's code threw, as reported by the sandbox. */
  readonly stack: { readonly part: string; readonly text: string } | null;
}

/**
 * Explains an error in terms of the learner's code. Returns null if no learner code is involved,
 * which makes it our bug.
 */
export function explainStop(error: Error, parts: readonly Part[]): StopReason | null {
  const learnerParts = parts.filter((part) => part.sandbox);
  if (learnerParts.length === 0) return null;
  if (error instanceof SandboxUnavailableError)
    return {
      sentences: [t('The simulation stopped: {reason}.', { reason: error.message })],
      stack: null,
    };
  if (error instanceof SandboxLostError)
    return {
      sentences: [
        t('The simulation stopped: {reason}.', { reason: translateLoss(error) }),
        ...describeLastCall(learnerParts),
      ],
      stack: null,
    };
  const thrower = learnerParts.find((part) => isLearnerStack(part.sandbox?.session.stackOf(error)));
  const description = `${error.name}: ${error.message}`;
  if (!thrower)
    return {
      sentences: [
        t("The simulation stopped because it can't use what your code returned ({error}).", {
          error: description,
        }),
        ...describeLastCall(learnerParts),
      ],
      stack: null,
    };
  return {
    sentences: [
      t('The simulation stopped because your code threw {error}.', { error: description }),
      ...describeLastCall([thrower]),
    ],
    // Only V8 includes the message in the stack.
    stack: { part: thrower.id, text: `${description}\n${thrower.sandbox!.session.stackOf(error)}` },
  };
}

/**
 * Returns whether the learner's code threw. In a shared sandbox, the simulation itself can throw
 * too, but only the learner's files end in `.ts`.
 */
function isLearnerStack(stack: string | undefined): boolean {
  const [frame] = /[^\s(]+\.ts:\d|simulation\.js:\d/.exec(stack ?? '') ?? [];
  return stack !== undefined && !frame?.startsWith('simulation.js');
}

function describeLastCall(learnerParts: readonly Part[]): string[] {
  const calls = learnerParts.flatMap((part) => part.sandbox!.session.log.read().slice(-1));
  return calls.length === 0 ? [] : [t('The last call was {calls}.', { calls: calls.join(', ') })];
}
