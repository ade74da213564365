import type {
  EntryFile,
  GradeCommand,
  ModuleFile,
  ModuleResponse,
  PlayCommand,
  PlayEvent,
  RawRun,
} from '../../grader/browser.ts';

/** The function that each turn of a loop in a learner's file calls. */
export const loopGuard = '__inTime';

/** What the files of a box import, by file and specifier. A worker cannot wait for the page, so it gets all of them beforehand. */
export type Imports = Readonly<Record<string, Readonly<Record<string, ModuleResponse>>>>;

/** What a box needs besides its first file. */
export interface BoxOrder {
  readonly imports: Imports;
  readonly timeLimitMs: number;
}

/** One run of a suite. */
export interface Grading extends BoxOrder {
  readonly grade: GradeCommand;
  /** The numbers of the tests from which earlier workers did not come back. Loading the file is the first. */
  readonly endless: readonly number[];
}

/** A part that a simulation is played with: the course's own code, or the learner's. */
export type PartOrder = { readonly id: string } & (
  | { readonly reference: string }
  | ({ readonly entry: EntryFile } & BoxOrder)
);

/** A call of a cluster's core, with its argument as JSON. The first order brings the files. */
export interface CoreOrder {
  readonly command: 'begin' | 'exchange';
  readonly text: string;
  readonly load?: { readonly entry: ModuleFile } & BoxOrder;
}

/** Page -> worker. */
export type Order = Grading | PlayCommand<PartOrder> | CoreOrder;

/** Worker -> page, while it works. Each says that the worker still comes on. */
export type Progress =
  | { readonly type: 'alive' }
  | { readonly type: 'test'; readonly test: number }
  | { readonly type: 'early'; readonly run: RawRun };

/** Worker -> page: how an order has ended. */
export type Result =
  | { readonly type: 'done'; readonly run: RawRun }
  /** A core's, as JSON. Null if its time was over. */
  | { readonly type: 'answer'; readonly text: string | null }
  | Exclude<PlayEvent, { type: 'sandbox-ready' }>;
