import type { ReceivedFrame } from './channel.ts';
import type { Batch, Outcome, Step, Target } from './protocol.ts';
import { type Wire, WireError } from './wire.ts';

/** What stand-ins need of the session. */
export interface Sender {
  /** Does a step and gives its value; `label` is for the log. */
  send(step: Step, label: string): unknown;
  /** Sends a batch and gives its outcomes undecoded. */
  sendBatch(batch: Batch, log: BatchLabels): ReceivedFrame<Outcome[]>;
  settle(outcome: Outcome, text: string): unknown;
  /** Logs a call that did not cross. */
  note(label: string, args: Wire, value: Wire): void;
  /** Says how something of the suite's own is called in the log. */
  name(part: object, label: string): void;
  /** Does what can only go wrong when the box breaks the rules. */
  loseOnBreach<T>(work: () => T): T;
  encode(value: unknown): Wire;
}

/** How a batch is called in the log. */
export interface BatchLabels {
  /** A line for all of it. Without one, each step is logged as a call of its own. */
  readonly whole?: string;
  /** A label for each step, asked for only if a failure is about them. */
  each(): string[];
  /** Follows which answer the suite looks at. */
  readonly looked: { lookedAt: number };
}

/** The grader's own way to a stand-in's target; no learner's object can carry it. */
export const remote = Symbol('remote');

/** What hides behind a stand-in. */
export interface Remote {
  readonly on: Target;
  /** How it is called in what a learner reads: `store`. */
  readonly label: string;
  readonly sender: Sender;
}

/** The remote behind a stand-in, or undefined for an ordinary object. */
export function remoteOf(target: unknown): Remote | undefined {
  const holdsOne = (typeof target === 'object' && target !== null) || typeof target === 'function';
  return holdsOne ? (target as { [remote]?: Remote })[remote] : undefined;
}

/** Calls and gives the arguments back as they are afterwards. */
export function callWithCopies(
  { on, label, sender }: Remote,
  method: string | null,
  args: readonly unknown[],
): { value: unknown; args: unknown[] } {
  const wire = sender.encode([...args]);
  const name = method === null ? label : `${label}.${method}`;
  const step = { do: 'call', on, method, args: wire, copyBack: true } as const;
  return sender.loseOnBreach(() => checkCopied(sender.send(step, name), args.length));
}

/** Says how something of the suite's own, given to the learner's code, is called in what a learner reads. */
export function namePart({ sender }: Remote, part: object, label: string): void {
  sender.name(part, label);
}

/** Puts a call that the suite made on something of its own among the calls that a learner reads. */
export function noteCall(
  { sender }: Remote,
  label: string,
  args: readonly unknown[],
  value: unknown,
): void {
  sender.note(label, sender.encode([...args]), sender.encode(value));
}

/** Checks what a call with copied arguments gives: it is the box's word. Throws WireError. */
function checkCopied(result: unknown, count: number): { value: unknown; args: unknown[] } {
  const { value, args } = (result ?? {}) as { value: unknown; args: unknown };
  if (!Array.isArray(args) || args.length !== count)
    throw new WireError("a call didn't send its arguments back");
  return { value, args };
}
