import type { Ends } from '../../boundary/frame.ts';
import type { Loss } from '../../boundary/lost.ts';
import type { ModuleAnswer, Watching } from '../../boundary/protocol.ts';
import type { EntryFile } from '../../boundary/session.ts';
import type { Bundle } from '../../bundle/bundle-source.ts';
import type { ExerciseTexts } from '../../verdict/short-form/glossary.ts';
import type { RawRun } from './raw-run.ts';
import type { Replay } from './replay.ts';

/** A compiled suite: its text asks the engine for `vitest`, `#exercise/...` and the like. */
export interface SuiteCode extends Bundle {
  /** Hash of the compiled text: everything that decides the verdict but the engine. */
  readonly hash: string;
  /** The default seed, if the suite pins one with a line `// @seed 123`. */
  readonly seed?: number;
  /** Ids of its tests in order: the exact list that a verdict needs. */
  readonly tests: readonly string[];
}

/** Main thread -> suite thread: one grading. */
export interface GradeOrder {
  readonly suite: SuiteCode;
  readonly entry: EntryFile;
  readonly texts: ExerciseTexts;
  readonly seed: number;
  /** Tell of each failed test how it went, step by step. */
  readonly trace: boolean;
  /** See GradeRequest. */
  readonly untilFailed: readonly string[] | undefined;
  /** See GradeRequest. */
  readonly pointsOnly?: boolean | undefined;
  /** Tell the first failure early, and not only the first test that runs out of time. */
  readonly slow?: boolean | undefined;
  /** Run this test alone, and of its random inputs only the one that `replay` names. */
  readonly only?: { readonly id: string; readonly replay: Replay | null };
  /** What the box is to watch in that test. */
  readonly watching?: Watching;
  /** Leave the box ready for another file. */
  readonly leaveBox: boolean;
}

/** Main thread -> suite thread: only say which tests a suite holds. */
export interface ListOrder {
  readonly list: Pick<SuiteCode, 'code' | 'externals'>;
}

/** Suite thread -> main thread, without an answer. */
export type Notice =
  | { readonly say: 'listed'; readonly tests: string[] }
  | { readonly say: 'box-ready' }
  | { readonly say: 'early'; readonly run: RawRun }
  | { readonly say: 'done'; readonly run: RawRun; readonly boxLeft: boolean }
  | { readonly say: 'broke'; readonly message: string };

/** Suite thread -> main thread; the suite thread sleeps until the answer is there. */
export type ThreadQuestion =
  | { readonly ask: 'box'; readonly previousFailed: boolean }
  | { readonly ask: 'why-lost' }
  | { readonly ask: 'module'; readonly from: string; readonly specifier: string };

/** Why there is no further box: the grading is over, or this machine cannot give one. */
export interface BoxRefusal {
  readonly refused: 'over' | 'no-box';
  readonly message: string;
}

/** The main thread's answer to each question. */
export interface ThreadAnswers {
  readonly box: Ends | BoxRefusal;
  readonly 'why-lost': Loss;
  readonly module: ModuleAnswer;
}

/** What the suite thread is started with: the memory of its Pulse. */
export interface ThreadStart {
  readonly pulse: SharedArrayBuffer;
}
