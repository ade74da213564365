import type {
  EntryFile,
  GradeCommand,
  ModuleFile,
  ModuleResponse,
  PlayCommand,
  PlayEvent,
  RawRun,
  RawTest,
} from '../../grader/browser.ts';

/** The name of the function that every loop iteration in a learner's file calls. */
export const loopGuard = '__inTime';

/**
 * Resolved imports by file and specifier. A worker can't block on the page, so it receives all of
 * them up front.
 */
export type Imports = Readonly<Record<string, Readonly<Record<string, ModuleResponse>>>>;

/** What a sandbox needs in addition to its entry file. */
export interface SandboxOptions {
  readonly imports: Imports;
  readonly timeLimitMs: number;
}

/** A command to run a suite once. */
export interface GradingCommand {
  readonly grade: GradeCommand;
  readonly imports: Imports;
  /** The ids of the tests that hung earlier workers. Loading the file counts as a test. */
  readonly hungTests: readonly string[];
  /** The results that those workers had reported by then. */
  readonly finished: readonly RawTest[];
}

/** A part in a simulation: either the reference solution or the learner's code. */
export type PartSpec = { readonly id: string } & (
  | { readonly reference: string }
  | ({ readonly entry: EntryFile } & SandboxOptions)
);

/**
 * A call to a cluster's core, with its argument as JSON in `text`. The first command also carries
 * the files.
 */
export interface CoreCommand {
  readonly command: 'begin' | 'exchange';
  readonly text: string;
  readonly load?: { readonly entry: ModuleFile } & SandboxOptions;
}

/** A command to do a fixed amount of work, which times another worker. */
interface SpinCommand {
  readonly spinMs: number;
}

/** A message from the page to the worker. */
export type WorkerCommand = GradingCommand | PlayCommand<PartSpec> | CoreCommand | SpinCommand;

/** A message from the worker while it's running. Each one also serves as a heartbeat. */
export type WorkerProgress =
  | { readonly type: 'alive' }
  | { readonly type: 'test'; readonly id: string }
  | { readonly type: 'result'; readonly result: RawTest }
  | { readonly type: 'early'; readonly run: RawRun };

/** The worker's final reply to a command. */
export type WorkerResult =
  | { readonly type: 'done'; readonly run: RawRun }
  | { readonly type: 'spun' }
  /** The core's response as JSON, or null if it timed out. */
  | { readonly type: 'answer'; readonly text: string | null }
  | Exclude<PlayEvent, { type: 'sandbox-ready' }>;
