import type { Outcome } from './protocol.ts';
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
  readonly steps?: LoggedBatch;
  /** For a gap: the number of omitted calls. */
  readonly count?: number;
  /** The call's position in its batch, such as "call 2 of 5". */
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
}
