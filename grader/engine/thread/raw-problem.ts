import {
  formatAsSentence,
  SandboxLostError,
  SandboxUnavailableError,
} from '../../boundary/loss-errors.ts';
import { PropertyFailure } from '../../verdict/explain-error.ts';
import type { RawProblem } from './raw-run.ts';

/**
 * Converts an error from loading the learner's file to a problem. Returns null if the grading was
 * stopped.
 */
export function toLoadProblem(error: Error, stack: string | null): RawProblem | null {
  const abort = getAbortReason(error);
  if (abort) return abort.problem;
  if (!(error instanceof SandboxLostError))
    return { kind: 'load', message: `${error.name}: ${error.message}`, stack };
  const kind = error.reason === 'timed-out' ? 'timed-out' : 'load';
  return { kind, message: error.message, stack };
}

/**
 * Checks whether an error aborts the run, and returns null if it doesn't. `problem` is the grader's
 * own failure, if any, which keeps the learner from being graded on a partial run.
 */
export function getAbortReason(error: unknown): { problem: RawProblem | null } | null {
  const cause = error instanceof PropertyFailure ? error.cause : error;
  if (cause instanceof SandboxUnavailableError)
    return { problem: cause.reason === 'over' ? null : createProblem('no-box', cause.message) };
  if (cause instanceof SandboxLostError && ['starved', 'limited'].includes(cause.reason))
    return { problem: createProblem('overloaded', formatAsSentence(cause)) };
  return null;
}

function createProblem(kind: RawProblem['kind'], message: string): RawProblem {
  return { kind, message, stack: null };
}
