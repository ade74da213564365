import type { ReceivedFrame } from './channel.ts';
import type { Batch, Outcome, Step, Target } from './protocol.ts';
import { type Wire, WireError } from './wire.ts';

/** The part of Session that proxies use to reach the sandbox. */
export interface Sender {
  /** Runs a step and returns its value. `label` names it in the call log. */
  send(step: Step, label: string): unknown;
  /** Sends a batch and returns its outcomes, still encoded. */
  sendBatch(batch: Batch, log: BatchLabels): ReceivedFrame<Outcome[]>;
  unwrapOutcome(outcome: Outcome, text: string): unknown;
  /** Logs a call that the suite made on one of its own objects. */
  logSuiteCall(label: string, args: Wire, value: Wire): void;
  /** Sets the name of one of the suite's objects in the call log. */
  setLabel(target: object, label: string): void;
  /** Runs `work`, and treats a protocol violation in it as the loss of the sandbox. */
  guardProtocol<T>(work: () => T): T;
  encode(value: unknown): Wire;
}

/** Describes how a batch appears in the call log. */
export interface BatchLabels {
  readonly hidesSteps?: boolean;
  /** One line for the whole batch. Without it, each step is logged as a separate call. */
  readonly summary?: string;
  /** Returns a label for each step. Only called if a failure is about this batch. */
  getStepLabels(): string[];
  /** Tracks which result the suite read last. */
  readonly readTracker: { lastReadIndex: number };
}

/** The key under which a proxy exposes its RemoteHandle. A learner's object can't have it. */
export const remoteHandleKey = Symbol('remote');

/** Identifies the sandbox object behind a proxy. */
export interface RemoteHandle {
  readonly on: Target;
  /** Its name in the call log, such as `store`. */
  readonly label: string;
  readonly sender: Sender;
}

/** Returns the handle behind a proxy, or undefined for an ordinary value. */
export function getRemoteHandle(target: unknown): RemoteHandle | undefined {
  const isObject = (typeof target === 'object' && target !== null) || typeof target === 'function';
  return isObject ? (target as { [remoteHandleKey]?: RemoteHandle })[remoteHandleKey] : undefined;
}

/** Makes a call and also returns copies of the arguments as they are afterward. */
export function callWithCopies(
  { on, label, sender }: RemoteHandle,
  method: string | null,
  args: readonly unknown[],
): { value: unknown; args: unknown[] } {
  const wire = sender.encode([...args]);
  const name = method === null ? label : `${label}.${method}`;
  const step = { op: 'call', on, method, args: wire, copyBack: true } as const;
  return sender.guardProtocol(() => validateCopiedArgs(sender.send(step, name), args.length));
}

/** Sets the call log's name for an object that the suite passes to the learner's code. */
export function labelSuiteObject({ sender }: RemoteHandle, target: object, label: string): void {
  sender.setLabel(target, label);
}

/** Adds a call that the suite made on one of its own objects to the call log. */
export function logSuiteCall(
  { sender }: RemoteHandle,
  label: string,
  args: readonly unknown[],
  value: unknown,
): void {
  sender.logSuiteCall(label, sender.encode([...args]), sender.encode(value));
}

/** Validates the untrusted result of a call that copies its arguments back. Throws WireError. */
function validateCopiedArgs(result: unknown, count: number): { value: unknown; args: unknown[] } {
  const { value, args } = (result ?? {}) as { value: unknown; args: unknown };
  if (!Array.isArray(args) || args.length !== count)
    throw new WireError("a call didn't send its arguments back");
  return { value, args };
}
