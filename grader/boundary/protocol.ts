// The JSON messages between the trusted side, which runs the suite, and the sandbox, which runs the
// learner's code. The trusted side sends requests (tagged with `op`). While handling one, the
// sandbox may send queries back (tagged with `queryType`).
import type { DeclaredExports } from './declared/declared-type.ts';
import type { Wire } from './wire.ts';

/**
 * The target of a step: an export of the graded file, an object registered in the sandbox, or the
 * result of an earlier step in the same batch.
 */
export type Target =
  { readonly export: string } | { readonly ref: number } | { readonly step: number };

/** A single operation on the learner's code. */
export type Step =
  | { readonly op: 'construct'; readonly on: Target; readonly args: Wire }
  | {
      readonly op: 'call';
      readonly on: Target;
      readonly method: string | null;
      readonly args: Wire;
      readonly copyBack?: boolean;
    }
  | { readonly op: 'read'; readonly on: Target; readonly key: string }
  | { readonly op: 'write'; readonly on: Target; readonly key: string; readonly value: Wire };

/**
 * A file compiled to CommonJS. An exercise's file also has `types`, and the loader narrows its
 * results to them.
 */
export interface ModuleFile {
  readonly file: string;
  readonly code: string;
  readonly types?: DeclaredExports;
}

/** A request from the trusted side. The sandbox sends exactly one Reply to each. */
export type Request = {
  /** How much the current test has printed so far. */
  readonly printedChars?: number;
} & (
  | ({
      readonly op: 'load';
      readonly watching?: WatchMode;
      /** Asks for FileOutputMessages instead of OutputMessages. */
      readonly printsByFile?: boolean;
    } & ModuleFile)
  | { readonly op: 'report' }
  | Step
  | Batch
);

/**
 * How a failed test is rerun for diagnosis. With `calls`, the sandbox records the calls and replies
 * to `report` with a WatchReport. With `forgetting`, it also reloads the file before each use of an
 * export, so that no module-level state survives.
 */
export type WatchMode = 'calls' | 'forgetting';

/** What the sandbox recorded about the suite's calls, which are numbered from 1. */
export interface WatchReport {
  readonly calls: number;
  /** The most recent mutation of an argument. */
  readonly changed: ChangedArgument | null;
  readonly errors: readonly CallError[];
}

export interface ChangedArgument {
  readonly call: number;
  readonly callee: string;
  /** 0-based. */
  readonly argument: number;
  /** The path from the argument to the changed value, as code: `[0].status`. */
  readonly path: string;
  readonly how: 'ordered' | 'added' | 'removed' | 'set' | 'deleted';
  /** True if the suite requested the arguments back after this call. */
  readonly isChecked: boolean;
}

export interface CallError {
  readonly call: number;
  readonly callee: string;
  readonly how: 'threw' | 'returned';
  /** Null if the value isn't an Error. `message` then describes the value. */
  readonly name: string | null;
  readonly isOfKit: boolean;
  readonly message: string;
  readonly code: string | null;
}

/** Several steps sent in one round trip. */
export interface Batch {
  readonly op: 'batch';
  readonly steps: readonly Step[];
}

/** Sent between files. The sandbox unloads the current file and reports again that it's ready. */
export interface ResetMessage {
  readonly op: 'reset';
}

/** The outcome of one step: its encoded result or the error that it threw. */
export type Outcome = { readonly value: Wire } | { readonly threw: Wire };

/**
 * The sandbox's reply: an outcome (for a batch, an array of outcomes), plus any output that hasn't
 * been sent yet.
 */
export type Reply = Outcome & { readonly printed?: string };

/** Output that the learner's code printed during a request. It gets no response. */
export interface OutputMessage {
  readonly output: string;
}

/** What one file in a live cluster printed. It gets no response. */
export interface FileOutputMessage {
  /** Empty if it isn't known. */
  readonly file: string;
  readonly lines: readonly string[];
  /** True if the file has used up its allowance, so that the output after these lines is left out. */
  readonly isPaused?: boolean;
  /** How many calls were left out during the pause that has just ended. */
  readonly skippedCalls?: number;
}

/** A query that the sandbox sends to the trusted side during a request. */
export type SandboxQuery =
  | {
      readonly queryType: 'call';
      readonly ref: number;
      readonly method: string | null;
      readonly args: Wire;
    }
  | { readonly queryType: 'read'; readonly ref: number; readonly key: string }
  | { readonly queryType: 'module'; readonly from: string; readonly specifier: string };

/** The response to a module query: the file's code, or the reason why it can't be imported. */
export type ModuleResponse = ModuleFile | { readonly rejected: string };
