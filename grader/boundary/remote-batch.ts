// Sends many calls to the learner's code in one round trip to its sandbox. "Remote" means inside
// the sandbox. Since all calls run before the suite checks any result, this also tracks which
// result the suite read last, so that a failure can point to the right call.
import { SandboxLostError } from './loss-errors.ts';
import type { Outcome, Step, Target } from './protocol.ts';
import { getRemoteHandle, type RemoteHandle, type Sender } from './remote.ts';
import { formatInstanceLabel } from './remote-instance.ts';

/**
 * The target of a batch step: one of the learner's functions or objects, or the index of an earlier
 * step to use its result.
 */
type StepTarget = object | number;

/** One step of a batch: a call, a constructor call or a property read. */
export type BatchStep =
  | { readonly on: StepTarget; readonly method?: string; readonly args?: readonly unknown[] }
  | { readonly new: StepTarget; readonly args?: readonly unknown[] }
  | { readonly on: StepTarget; readonly get: string };

/** The result or error of one batch step. */
export type BatchOutcome = { readonly value: unknown } | { readonly error: Error };

export function getStepTarget(step: BatchStep): StepTarget {
  return 'new' in step ? step.new : step.on;
}

/**
 * Runs all steps in one round trip to the sandbox. Returns undefined if any target isn't in the
 * sandbox. With a `description`, the call log shows that and none of the steps.
 */
export function runRemoteBatch(
  steps: readonly BatchStep[],
  description?: string,
): BatchOutcome[] | undefined {
  const remotes = resolveTargets(steps);
  if (!remotes) return undefined;
  const { sender, message, labels } = prepareBatch(steps, remotes);
  const summary = description ?? formatBatchSummary(steps, remotes);
  const hidesSteps = description !== undefined;
  const { frame: outcomes, text } = sender.sendBatch(message, { ...labels, summary, hidesSteps });
  return outcomes.map((outcome, i) =>
    trackReads(decodeStepOutcome(outcome, text, sender), i, labels.readTracker),
  );
}

/**
 * Wraps an outcome to record when the suite reads it. The suite stops at the first wrong result, so
 * that is the last one that it read.
 */
function trackReads(
  outcome: BatchOutcome,
  i: number,
  readTracker: { lastReadIndex: number },
): BatchOutcome {
  if ('error' in outcome) {
    const { error } = outcome;
    return {
      get error() {
        readTracker.lastReadIndex = i;
        return error;
      },
    };
  }
  const { value } = outcome;
  return {
    get value() {
      readTracker.lastReadIndex = i;
      return value;
    },
  };
}

/**
 * Like `runRemoteBatch`, but behaves as if the steps ran one at a time: each gets its own line in
 * the call log, and the first error is thrown.
 */
export function runRemoteCalls(steps: readonly BatchStep[]): unknown[] | undefined {
  const remotes = resolveTargets(steps);
  if (!remotes) return undefined;
  const { sender, message, labels } = prepareBatch(steps, remotes);
  const { readTracker } = labels;
  const { frame: outcomes, text } = sender.sendBatch(message, labels);
  const results = outcomes.map((outcome) => sender.unwrapOutcome(outcome, text));
  return new Proxy(results, {
    get: (target, key) => {
      const i = typeof key === 'string' ? Number(key) : Number.NaN;
      if (i > readTracker.lastReadIndex) readTracker.lastReadIndex = i;
      return Reflect.get(target, key);
    },
  });
}

/**
 * Resolves each step's target. Returns undefined if one isn't in the sandbox, or if no step has a
 * sandbox object to start from.
 */
function resolveTargets(steps: readonly BatchStep[]): (RemoteHandle | number)[] | undefined {
  const remotes = steps.map((step) => resolveTarget(getStepTarget(step)));
  const resolved = remotes.filter((remote) => remote !== undefined);
  const isRemote =
    resolved.length === steps.length && resolved.some((remote) => typeof remote === 'object');
  return isRemote ? resolved : undefined;
}

function prepareBatch(steps: readonly BatchStep[], remotes: readonly (RemoteHandle | number)[]) {
  const { sender } = remotes.find((target) => typeof target === 'object')!;
  const message = {
    op: 'batch',
    steps: steps.map((step, i) => encodeStep(step, remotes[i]!, sender)),
  } as const;
  const getStepLabels = () => steps.map((step, i) => formatStepLabel(step, remotes[i]!, remotes));
  return { sender, message, labels: { getStepLabels, readTracker: { lastReadIndex: -1 } } };
}

function resolveTarget(on: StepTarget): RemoteHandle | number | undefined {
  return typeof on === 'number' ? on : getRemoteHandle(on);
}

function encodeStep(step: BatchStep, target: RemoteHandle | number, sender: Sender): Step {
  const on: Target = typeof target === 'number' ? { step: target } : target.on;
  if ('get' in step) return { op: 'read', on, key: step.get };
  const args = sender.encode([...(step.args ?? [])]);
  if ('new' in step) return { op: 'construct', on, args };
  return { op: 'call', on, method: step.method ?? null, args };
}

/** Formats a batch's summary for the call log: `election.tick: 12 calls in a row`. */
function formatBatchSummary(
  steps: readonly BatchStep[],
  remotes: readonly (RemoteHandle | number)[],
): string {
  const names = [...new Set(steps.map((step, i) => formatStepLabel(step, remotes[i]!, remotes)))];
  const shown = names.length > maxShownNames ? [...names.slice(0, maxShownNames), '...'] : names;
  const calls = steps.length === 1 ? '1 call' : `${steps.length} calls in a row`;
  return `${shown.join(', ')}: ${calls}`;
}

/** Formats a step like source code: `store.put`, `new Store`, `match`. */
function formatStepLabel(
  step: BatchStep,
  target: RemoteHandle | number,
  remotes: readonly (RemoteHandle | number)[],
): string {
  const label = typeof target === 'number' ? getResultLabel(remotes[target]) : target.label;
  if ('new' in step) return `new ${label}`;
  const member = 'get' in step ? step.get : step.method;
  return member === undefined ? label : `${label}.${member}`;
}

/** Names the result of an earlier step after its class. */
function getResultLabel(target: RemoteHandle | number | undefined): string {
  return typeof target === 'object' ? formatInstanceLabel(target.label) : 'it';
}

const maxShownNames = 4;

function decodeStepOutcome(outcome: Outcome, text: string, sender: Sender): BatchOutcome {
  try {
    return { value: sender.unwrapOutcome(outcome, text) };
  } catch (error) {
    if (error instanceof SandboxLostError) throw error;
    return { error: error as Error };
  }
}
