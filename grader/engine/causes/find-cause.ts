import type { CallError, WatchMode } from '../../boundary/protocol.ts';
import type { RawTest } from '../thread/raw-run.ts';
import type { Cause } from './cause.ts';
import type { ModuleVariable } from './find-variables.ts';

/**
 * A failed test, with functions that rerun it alone in a fresh realm. They return undefined if the
 * rerun doesn't finish.
 */
export interface DiagnosisContext {
  readonly failed: RawTest;
  readonly variables: readonly ModuleVariable[];
  /** True if the file uses random numbers or the clock, so that a test could pass by luck. */
  readonly isNondeterministic: boolean;
  runFile(watching: WatchMode): Promise<RawTest | undefined>;
  /** Returns undefined immediately if the brief doesn't ask for any error. */
  runReference(): Promise<RawTest | undefined>;
}

/**
 * Diagnoses a failure by rerunning the test under different conditions. Returns null if none of the
 * known causes applies.
 */
export async function findCause(context: DiagnosisContext): Promise<Cause | null> {
  const { variables, isNondeterministic } = context;
  const leftoverState = isNondeterministic ? null : ({ kind: 'memory', variables } as const);
  const alone = await context.runFile('calls');
  if (alone?.status === 'passed') return leftoverState;
  if (!alone?.watched) return null;
  const { calls, changed: change, errors } = alone.watched;
  if (change?.isChecked && change.call === calls)
    return { kind: 'argument', change, isChecked: true };
  const mayKeepState = leftoverState !== null && variables.length > 0;
  if (mayKeepState && (await context.runFile('forgetting'))?.status === 'passed')
    return leftoverState;
  const error = await findWrongError(errors, context);
  return error ?? (change && { kind: 'argument', change, isChecked: false });
}

/**
 * Finds the first call where the reference throws a kit error and the learner's file throws or
 * returns a different one.
 */
async function findWrongError(
  errors: readonly CallError[],
  { failed, runReference }: DiagnosisContext,
): Promise<Cause | null> {
  const candidates = errors.filter(({ name }) => name !== 'NotImplemented');
  const isSuspicious = ({ how, isOfKit }: CallError) => how === 'returned' || !isOfKit;
  const appearsInFailure = ({ name }: CallError) => failed.received?.includes(`${name}`);
  if (!candidates.some((error) => isSuspicious(error) || appearsInFailure(error))) return null;
  const thrown = (await runReference())?.watched?.errors ?? [];
  for (const actual of candidates) {
    const expected = thrown.find(
      ({ call, callee }) => call === actual.call && callee === actual.callee,
    );
    if (expected?.how !== 'threw' || !expected.isOfKit) continue;
    if (isSuspicious(actual) || actual.name !== expected.name)
      return { kind: 'error', actual, expected };
  }
  return null;
}
