import type { Outcome, Step, Target } from './protocol.ts';
import { type Remote, remoteOf, type Sender } from './remote.ts';
import { instanceLabel } from './remote-instance.ts';
import { SandboxLostError } from './sandbox-loss.ts';

/** What a step of a batch is aimed at: something of the learner's, or by its number what an earlier step of the batch gave. */
type On = object | number;

/** One step of a batch: a call, a new instance, or a property's value. */
export type BatchStep =
  | { readonly on: On; readonly method?: string; readonly args?: readonly unknown[] }
  | { readonly new: On; readonly args?: readonly unknown[] }
  | { readonly on: On; readonly get: string };

/** How one step of a batch ended. */
export type BatchOutcome = { readonly value: unknown } | { readonly error: Error };

/** What a step is aimed at. */
export function aimOf(step: BatchStep): On {
  return 'new' in step ? step.new : step.on;
}

/** Does all steps in one crossing; undefined when one is aimed at something that is not in the box. */
export function remoteBatch(steps: readonly BatchStep[]): BatchOutcome[] | undefined {
  const remotes = remotesOf(steps);
  if (!remotes) return undefined;
  const { sender, message, labels } = prepareBatch(steps, remotes);
  const whole = labelOf(steps, remotes);
  const { frame: outcomes, text } = sender.sendBatch(message, { ...labels, whole });
  return outcomes.map((outcome, i) =>
    noteLooks(settleStep(outcome, text, sender), i, labels.looked),
  );
}

/** The suite stops at the first answer that is wrong: the last one that it looked at. */
function noteLooks(outcome: BatchOutcome, i: number, looked: { lookedAt: number }): BatchOutcome {
  if ('error' in outcome) {
    const { error } = outcome;
    return {
      get error() {
        looked.lookedAt = i;
        return error;
      },
    };
  }
  const { value } = outcome;
  return {
    get value() {
      looked.lookedAt = i;
      return value;
    },
  };
}

/** The same as if the steps were made one by one: each has its own line in the list of calls, and the first error is thrown. */
export function remoteCalls(steps: readonly BatchStep[]): unknown[] | undefined {
  const remotes = remotesOf(steps);
  if (!remotes) return undefined;
  const { sender, message, labels } = prepareBatch(steps, remotes);
  const { looked } = labels;
  const { frame: outcomes, text } = sender.sendBatch(message, labels);
  const answers = outcomes.map((outcome) => sender.settle(outcome, text));
  return new Proxy(answers, {
    get: (all, key) => {
      const i = typeof key === 'string' ? Number(key) : Number.NaN;
      if (i > looked.lookedAt) looked.lookedAt = i;
      return Reflect.get(all, key);
    },
  });
}

/** What each step is aimed at; undefined when one is not in the box, or when there is none to begin with. */
function remotesOf(steps: readonly BatchStep[]): (Remote | number)[] | undefined {
  const remotes = steps.map((step) => remoteAt(aimOf(step)));
  const known = remotes.filter((remote) => remote !== undefined);
  const whole = known.length === steps.length && known.some((remote) => typeof remote === 'object');
  return whole ? known : undefined;
}

function prepareBatch(steps: readonly BatchStep[], remotes: readonly (Remote | number)[]) {
  const { sender } = remotes.find((known) => typeof known === 'object')!;
  const message = {
    do: 'batch',
    steps: steps.map((step, i) => encodeStep(step, remotes[i]!, sender)),
  } as const;
  const each = () => steps.map((step, i) => nameOf(step, remotes[i]!, remotes));
  return { sender, message, labels: { each, looked: { lookedAt: -1 } } };
}

function remoteAt(on: On): Remote | number | undefined {
  return typeof on === 'number' ? on : remoteOf(on);
}

function encodeStep(step: BatchStep, known: Remote | number, sender: Sender): Step {
  const on: Target = typeof known === 'number' ? { step: known } : known.on;
  if ('get' in step) return { do: 'read', on, key: step.get };
  const args = sender.encode([...(step.args ?? [])]);
  if ('new' in step) return { do: 'construct', on, args };
  return { do: 'call', on, method: step.method ?? null, args };
}

/** What a learner reads in the list of calls: `election.tick: 12 calls in a row`. */
function labelOf(steps: readonly BatchStep[], remotes: readonly (Remote | number)[]): string {
  const names = [...new Set(steps.map((step, i) => nameOf(step, remotes[i]!, remotes)))];
  const shown = names.length > shownNames ? [...names.slice(0, shownNames), '...'] : names;
  const calls = steps.length === 1 ? '1 call' : `${steps.length} calls in a row`;
  return `${shown.join(', ')}: ${calls}`;
}

/** How a person would write what a step does: `store.put`, `new Store`, `match`. */
function nameOf(
  step: BatchStep,
  known: Remote | number,
  remotes: readonly (Remote | number)[],
): string {
  const label = typeof known === 'number' ? labelAt(remotes[known]) : known.label;
  if ('new' in step) return `new ${label}`;
  const what = 'get' in step ? step.get : step.method;
  return what === undefined ? label : `${label}.${what}`;
}

/** What an earlier step made is called after its class. */
function labelAt(known: Remote | number | undefined): string {
  return typeof known === 'object' ? instanceLabel(known.label) : 'it';
}

const shownNames = 4;

function settleStep(outcome: Outcome, text: string, sender: Sender): BatchOutcome {
  try {
    return { value: sender.settle(outcome, text) };
  } catch (error) {
    if (error instanceof SandboxLostError) throw error;
    return { error: error as Error };
  }
}
