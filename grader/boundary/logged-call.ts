import type { Outcome, Target } from './protocol.ts';
import type { Wire } from './wire.ts';

/**
 * Parses a value from a frame's text on demand. The text serves as a snapshot, and most values are
 * never printed.
 */
export type Lazy<T> = () => T;

/**
 * One entry in the call log: a call across the sandbox boundary, or one that the suite made on its
 * own objects.
 */
export interface LoggedCall {
  /**
   * The kind of entry:
   * - `test`: the test called the learner's code.
   * - `learner`: the learner's code called back into the suite.
   * - `suite`: the suite called one of its own objects.
   * - `meanwhile`: like `suite`, but during a callback.
   * - `answer`: the result of a callback that had `meanwhile` calls.
   * - `gap`: a placeholder for omitted calls.
   */
  readonly by: 'test' | 'learner' | 'suite' | 'meanwhile' | 'answer' | 'gap';
  /** The callee, written like source code: `new Store`, `store.put`, `store.size`. */
  readonly label: string;
  /** Identifies the object that was called, since two objects can have the same label. */
  target?: Target | number;
  /** How many callbacks were logged during this call. Unknown for the calls of a batch. */
  callbackCount?: number;
  /** True if the outcome is an error. */
  threw?: boolean;
  /** The result that the suite received. Only its identity is reliable, as it may have changed. */
  returned?: unknown;
  /** The encoded arguments, or null for a property read. */
  readonly args: Lazy<Wire> | null;
  /** The result or error. Null if there is nothing to show, as for a batch. */
  outcome: Lazy<Outcome> | null;
  /**
   * True if the outcome wraps the result as `value`, next to the arguments as they were after the
   * call.
   */
  copiesBack?: boolean;
  /** For a batch shown as one line: its calls. */
  batch?: LoggedBatch;
  /**
   * For a batch shown as individual calls: those that would have run if they had been made one at a
   * time.
   */
  steps?: LoggedBatch;
  /** For a gap: the number of omitted calls. */
  readonly count?: number;
  /** For one of several calls in a batch: how many there were. */
  readonly batchSize?: number | undefined;
  /** For a selected call: everything that was logged during it, whether it's shown or not. */
  readonly nested?: readonly LoggedCall[];
  /** Printed in parentheses after the call, such as "call 2 of 5". */
  readonly note?: string | undefined;
}

/** The calls of a batch. They're summarized on one line unless the failure is about them. */
export interface LoggedBatch {
  readonly size: number;
  readonly calls: Lazy<LoggedCall[]>;
  /** The 0-based index of the result that the suite read last. */
  lastReadIndex: number;
}

/** Describes what a test failed on, so that the call log can focus on it. */
export interface FailureFocus {
  /**
   * Field names and values that must stay visible when a value is shortened. See `printBriefly`.
   */
  readonly highlights: ReadonlySet<string>;
  /** Returns the indexes of the wrong results, if `size` results were compared at once. */
  getWrongIndexes(size: number): readonly number[];
  /** The two values that were compared, if any. */
  readonly compared?: { readonly expected: unknown; readonly actual: unknown };
  /** The value that was passed to `expect`. */
  readonly subject?: unknown;
}

/** Marks the call that a failure is about, unless it's the test's last one. */
export const comparedNote = 'the compared call';

/** Returns whether an entry was logged during one of the test's calls. */
export function isNested({ by }: LoggedCall): boolean {
  return by === 'learner' || by === 'meanwhile' || by === 'answer';
}

/** Returns whether a call returned this very object. A primitive could match by chance. */
export function hasReturned({ returned }: LoggedCall, value: unknown): boolean {
  return typeof value === 'object' && value !== null && returned === value;
}

/** Serializes a call's arguments or outcome. They may come from the sandbox and be malformed. */
export function readAsJson(read: Lazy<unknown> | null | undefined): string {
  try {
    return JSON.stringify(read?.()) ?? '';
  } catch {
    return '';
  }
}
