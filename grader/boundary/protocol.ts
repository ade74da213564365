import type { DeclaredExports } from './declared/declared-type.ts';
import type { Wire } from './wire.ts';

/** What a request is aimed at: an export of the graded file, something kept in the box, or what an earlier step of the same batch gave. */
export type Target =
  | { readonly export: string }
  | { readonly ref: number }
  | { readonly step: number };

/** One thing to do with the learner's code. */
export type Step =
  | { readonly do: 'construct'; readonly on: Target; readonly args: Wire }
  | {
      readonly do: 'call';
      readonly on: Target;
      readonly method: string | null;
      readonly args: Wire;
      readonly copyBack?: boolean;
    }
  | { readonly do: 'read'; readonly on: Target; readonly key: string }
  | { readonly do: 'write'; readonly on: Target; readonly key: string; readonly value: Wire };

/** A file as CommonJS code. That of an exercise has `types`: whoever loads it gets its results narrowed to them. */
export interface ModuleFile {
  readonly file: string;
  readonly code: string;
  readonly types?: DeclaredExports;
}

/** What the trusted side asks of the box; the box answers each with one Reply. */
export type Request =
  | ({ readonly do: 'load'; readonly watching?: Watching } & ModuleFile)
  | { readonly do: 'report' }
  | Step
  | Batch;

/**
 * How a failed test is run again. `calls`: the box watches them, and answers `report` with a Watched. `forgetting`: it also loads
 * the file anew before each use of an export, so that the file can remember nothing.
 */
export type Watching = 'calls' | 'forgetting';

/** What a box has seen of the suite's calls. They are counted from 1. */
export interface Watched {
  readonly calls: number;
  /** Of the last call that changed an argument. */
  readonly changed: ChangedArgument | null;
  readonly errors: readonly ErrorOfCall[];
}

export interface ChangedArgument {
  readonly call: number;
  readonly callee: string;
  /** Counted from 0. */
  readonly argument: number;
  /** The way from the argument to what has changed, as code: `[0].status`. */
  readonly path: string;
  readonly how: 'ordered' | 'added' | 'removed' | 'set' | 'deleted';
  /** The suite asked for the arguments after this call. */
  readonly isChecked: boolean;
}

export interface ErrorOfCall {
  readonly call: number;
  readonly callee: string;
  readonly how: 'threw' | 'returned';
  /** Null for what is no Error; `message` then says what it is. */
  readonly name: string | null;
  readonly isOfKit: boolean;
  readonly message: string;
  readonly code: string | null;
}

/** Many steps in one crossing. */
export interface Batch {
  readonly do: 'batch';
  readonly steps: readonly Step[];
}

/** What the trusted side says when the next file is another one: the box forgets this one, and says anew that it is ready. */
export interface Renewal {
  readonly do: 'renew';
}

/** The outcome of one step. */
export type Outcome = { readonly value: Wire } | { readonly threw: Wire };

/** The box's answer: an outcome, or a batch's outcomes as an array, and what was printed meanwhile and not yet said. */
export type Reply = Outcome & { readonly printed?: string };

/** What the learner's code prints while a request runs; it needs no answer. */
export interface Saying {
  readonly said: string;
}

/** What the box asks of the trusted side while a request runs. */
export type Question =
  | {
      readonly ask: 'call';
      readonly ref: number;
      readonly method: string | null;
      readonly args: Wire;
    }
  | { readonly ask: 'read'; readonly ref: number; readonly key: string }
  | { readonly ask: 'module'; readonly from: string; readonly specifier: string };

/** The trusted side's answer to a module question: the file's code, or why not. */
export type ModuleAnswer = ModuleFile | { readonly refused: string };
