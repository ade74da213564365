import type { CallError, WatchMode } from '../../boundary/protocol.ts';
import type { RawTest } from '../thread/raw-run.ts';
import type { Cause } from './cause.ts';
import type { Variable } from './find-variables.ts';

/** A failed test, and the ways to run it again, alone and in a fresh realm. They give undefined where that came to no end. */
export interface Inquiry {
  readonly failed: RawTest;
  readonly variables: readonly Variable[];
  /** The file draws random numbers or reads the clock, so a test can pass by luck. */
  readonly usesChance: boolean;
  runFile(watching: WatchMode): Promise<RawTest | undefined>;
  /** Gives undefined at once where the brief asks for no error. */
  runReference(): Promise<RawTest | undefined>;
}

/** Finds out by experiment why a test has failed; null when it is none of the causes that the engine knows. */
export async function findCause(inquiry: Inquiry): Promise<Cause | null> {
  const { variables, usesChance } = inquiry;
  const memory = usesChance ? null : ({ kind: 'memory', variables } as const);
  const alone = await inquiry.runFile('calls');
  if (alone?.status === 'passed') return memory;
  if (!alone?.watched) return null;
  const { calls, changed: change, errors } = alone.watched;
  if (change?.isChecked && change.call === calls)
    return { kind: 'argument', change, isChecked: true };
  const mayRemember = memory !== null && variables.length > 0;
  if (mayRemember && (await inquiry.runFile('forgetting'))?.status === 'passed') return memory;
  const error = await findWrongError(errors, inquiry);
  return error ?? (change && { kind: 'argument', change, isChecked: false });
}

/** The first call at which the reference throws an error of the kit, and the file has something else in its place. */
async function findWrongError(
  errors: readonly CallError[],
  { failed, runReference }: Inquiry,
): Promise<Cause | null> {
  const written = errors.filter(({ name }) => name !== 'NotImplemented');
  const isOdd = ({ how, isOfKit }: CallError) => how === 'returned' || !isOfKit;
  const namesOne = ({ name }: CallError) => failed.received?.includes(`${name}`);
  if (!written.some((error) => isOdd(error) || namesOne(error))) return null;
  const thrown = (await runReference())?.watched?.errors ?? [];
  for (const given of written) {
    const wanted = thrown.find(
      ({ call, callee }) => call === given.call && callee === given.callee,
    );
    if (wanted?.how !== 'threw' || !wanted.isOfKit) continue;
    if (given.how === 'returned' || given.name !== wanted.name)
      return { kind: 'error', given, wanted };
  }
  return null;
}
