import type { ReplicationHalf, SavedLog } from 'course/kit';
import { expect } from 'vitest';
import { type BatchStep, batchAll } from '#suite';

/** A call that a node makes on its log. For `get`, the argument is a property name. */
export type LogCall = readonly [method: string, ...args: unknown[]];

/** The learner's Replication class or the reference solution's. */
export type LogClass = new (
  id: number,
  voters: readonly number[],
  saved?: SavedLog,
) => ReplicationHalf;

/** A node that owns a log. The log is created on its first call. */
export interface LogOwner {
  readonly start: {
    readonly id: number;
    readonly voters: readonly number[];
    readonly saved: SavedLog;
  };
  log: ReplicationHalf | undefined;
}

/** Calls to make on one log, in order. */
export interface LogCallBatch {
  readonly on: LogOwner;
  readonly calls: readonly LogCall[];
}

/**
 * Makes the calls on all the logs in one round trip to the sandbox, and returns each log's results.
 * Errors are rethrown so that the learner sees them.
 */
export function callLogs(Log: LogClass, batches: readonly LogCallBatch[]): unknown[][] {
  const steps: BatchStep[] = [];
  for (const { on, calls } of batches) {
    const log = on.log ?? steps.length;
    if (log === steps.length) steps.push(toConstructorStep(Log, on.start));
    for (const call of calls) steps.push(toBatchStep(log, call));
  }
  const results = steps.length > 0 ? batchAll(steps).map(unwrapOutcome) : [];
  return batches.map(({ on, calls }) => {
    on.log ??= results.shift() as ReplicationHalf;
    return results.splice(0, calls.length);
  });
}

/** Returns the batch step that creates a log. */
function toConstructorStep(Log: LogClass, { id, voters, saved }: LogOwner['start']): BatchStep {
  return { new: Log, args: [id, voters, saved] };
}

function toBatchStep(on: object | number, [method, ...args]: LogCall): BatchStep {
  return method === 'get' ? { on, get: String(args[0]) } : { on, method, args };
}

function unwrapOutcome(outcome: { value: unknown } | { error: Error }): unknown {
  if ('error' in outcome) throw outcome.error;
  return outcome.value;
}

/** The calls that return messages, and those that return entries. */
const callsReturningMessages = ['step', 'propose', 'becomeLeader'];
const callsReturningEntries = ['takeCommitted', 'get entries'];

/**
 * Checks that a call returned an array of messages or entries where it should, so that later code
 * can rely on it.
 */
export function expectResultShape(call: LogCall, result: unknown): void {
  const name = call[0] === 'get' ? `get ${call[1]}` : call[0];
  const requiredField = callsReturningMessages.includes(name)
    ? 'to'
    : callsReturningEntries.includes(name)
      ? 'index'
      : undefined;
  if (!requiredField) return;
  const isItem = (item: unknown) =>
    typeof (item as Record<string, unknown> | null)?.[requiredField] === 'number';
  if (Array.isArray(result) && result.every(isItem)) return;
  const description = `${name} must return an array of ${requiredField === 'to' ? 'messages' : 'entries'}, or [] for none`;
  expect(result, `${description}. Compared: the result of ${name}`).toEqual([]);
}
