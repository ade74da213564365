import { type BatchOutcome, type BatchStep, getStepTarget } from '../../boundary/remote-batch.ts';

type Methods = Record<string, (...args: unknown[]) => unknown>;
type Class = new (...args: unknown[]) => unknown;

/**
 * Runs a batch in this thread, one step at a time. Used under plain vitest, and for targets that
 * aren't in the sandbox.
 */
export function runBatchLocally(steps: readonly BatchStep[]): BatchOutcome[] {
  const outcomes: BatchOutcome[] = [];
  for (const step of steps) outcomes.push(captureOutcome(() => runStep(step, outcomes)));
  return outcomes;
}

/** Like `runBatchLocally`, but returns the values and throws the first error. */
export function runCallsLocally(steps: readonly BatchStep[]): unknown[] {
  const outcomes: { value: unknown }[] = [];
  for (const step of steps) outcomes.push({ value: runStep(step, outcomes) });
  return outcomes.map(({ value }) => value);
}

/** Calls a method of `target`, or `target` itself if `method` is null. */
export function invoke(target: object, method: string | null, args: readonly unknown[]): unknown {
  if (method === null) return (target as Methods[string])(...args);
  return (target as Methods)[method]!(...args);
}

function captureOutcome(work: () => unknown): BatchOutcome {
  try {
    return { value: work() };
  } catch (error) {
    return { error: error as Error };
  }
}

function runStep(step: BatchStep, earlier: readonly BatchOutcome[]): unknown {
  const target = resolveTarget(getStepTarget(step), earlier);
  if ('get' in step) return (target as Record<string, unknown>)[step.get];
  const args = step.args ?? [];
  return 'new' in step ? new (target as Class)(...args) : invoke(target, step.method ?? null, args);
}

function resolveTarget(target: object | number, earlier: readonly BatchOutcome[]): object {
  if (typeof target === 'object' || typeof target === 'function') return target;
  const outcome = earlier[target];
  if (!outcome) throw new ReferenceError(`step ${target} of this batch returned nothing`);
  if ('error' in outcome) throw outcome.error;
  return outcome.value as object;
}
