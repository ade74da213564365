// The module that suites import as `#suite`. Its functions work both on learner code in a sandbox
// and locally under plain vitest.
import { callWithCopies, getRemoteHandle } from '../../boundary/remote.ts';
import {
  type BatchOutcome,
  type BatchStep,
  runRemoteBatch,
  runRemoteCalls,
} from '../../boundary/remote-batch.ts';
import { invoke, runBatchLocally, runCallsLocally } from './local-batch.ts';

export { quiet } from '../../boundary/quiet.ts';
export { FakeCluster, type ToldEvent, type Worker } from '../../fake-cluster/fake-cluster.ts';
export { readyPod } from '../../fake-cluster/kubelets.ts';
export type { PlannedFailure, Write } from '../../fake-cluster/recording-client.ts';
export { countLeft, countLooks, findLeak } from './count-work.ts';
export { runBeside } from './run-beside.ts';
export { shown } from './shown.ts';

export type { BatchOutcome, BatchStep };

type Callable = (...args: never[]) => unknown;

let currentSeed = 1;
let seedWasRead = false;

/**
 * Returns the grading's seed, a non-negative integer. fast-check is already seeded with it. If a
 * test calls this and fails, the report includes the seed.
 */
export function seed(): number {
  seedWasRead = true;
  return currentSeed;
}

/** Engine only: returns whether `seed` has been called since the last call to this function. */
export function takeSeedAsked(): boolean {
  const wasRead = seedWasRead;
  seedWasRead = false;
  return wasRead;
}

/** Engine only: sets the seed for the next grading. */
export function setSeed(value: number): void {
  currentSeed = value;
}

type LazyLines = () => readonly string[];

/** The extra information that a test has attached to its result. */
interface Attachments {
  trace?: LazyLines;
  calls?: LazyLines;
  advice?: string;
}

let attachments: Attachments = {};

/**
 * Sets what `course trace` prints if this test fails: the events of the learner's run in order, one
 * sentence each. The callback only runs on failure, and the last one attached wins. Without one,
 * the trace lists the test's calls.
 */
export function attachTrace(sentences: LazyLines): void {
  attachments.trace = sentences;
}

/**
 * Replaces the call log under "What the test did", for tests where the full arguments would bury
 * what matters. Return one string per call, starting with the call as code. It may span several
 * lines. The callback only runs on failure, and the last one attached wins.
 */
export function attachCalls(calls: LazyLines): void {
  attachments.calls = calls;
}

/**
 * Shows the learner a tip once the exercise passes, without costing points. Use it for a bug that a
 * released version of the suite accepted: a file that passed must keep passing, but its author
 * should know.
 */
export function advise(text: string): void {
  attachments.advice = text;
}

/**
 * Engine only: snapshots the current test's attachments and returns a function that restores them.
 */
export function keepAttached(): () => void {
  const snapshot = { ...attachments };
  return () => {
    attachments = { ...snapshot };
  };
}

/**
 * Engine only: returns and clears the current test's attachments. The callbacks aren't evaluated.
 */
export function takeAttached(): Readonly<Attachments> {
  const taken = attachments;
  attachments = {};
  return taken;
}

/**
 * Makes many calls in one round trip to the sandbox. Each call is `[method, ...args]` for an
 * object, or `[...args]` for a function. Returns `{ value }` or `{ error }` for each, in order. An
 * error doesn't stop the remaining calls.
 */
export function batch(target: object, calls: readonly (readonly unknown[])[]): BatchOutcome[] {
  if (typeof target === 'function') return batchAll(calls.map((args) => ({ on: target, args })));
  return batchAll(calls.map(([method, ...args]) => ({ on: target, method: String(method), args })));
}

/**
 * Runs many steps in one round trip, on any of the learner's classes, objects and functions:
 * `{ new: Store, args }`, `{ on: store, method: 'put', args }`, `{ on: match, args }` or
 * `{ on: store, get: 'revision' }`. A numeric target refers to the result of an earlier step in the
 * batch, counting from 0. If that step failed, steps that target it fail with the same error.
 * Returns `{ value }` or `{ error }` for each, in order. An error doesn't stop the remaining steps.
 */
export function batchAll(steps: readonly BatchStep[]): BatchOutcome[] {
  return runRemoteBatch(steps) ?? runBatchLocally(steps);
}

/**
 * Like `batchAll`, but behaves like separate calls: it returns the values, throws the first error,
 * and lists each step as its own call if the test fails.
 */
export function callAll(steps: readonly BatchStep[]): unknown[] {
  return runRemoteCalls(steps) ?? runCallsLocally(steps);
}

/**
 * Calls a function, or a method passed as `[target, 'method']`, and also returns the arguments as
 * they are after the call. Use it to check that an argument wasn't modified.
 */
export function copyBack(
  callee: Callable | readonly [object, string],
  ...args: unknown[]
): { value: unknown; args: unknown[] } {
  const [target, method] = typeof callee === 'function' ? [callee, null] : callee;
  const remoteTarget = getRemoteHandle(target);
  if (remoteTarget) return callWithCopies(remoteTarget, method, args);
  // Functions can't be cloned, and have no data to modify.
  const data = structuredClone(args.map((arg) => (typeof arg === 'function' ? null : arg)));
  const copies = args.map((arg, i) => (typeof arg === 'function' ? arg : data[i]));
  return { value: invoke(target, method, copies), args: copies };
}
