import type { ChannelDescriptors } from '../../boundary/frame.ts';
import type { SandboxLoss } from '../../boundary/loss-errors.ts';
import type { ModuleResponse, WatchMode } from '../../boundary/protocol.ts';
import type { EntryFile } from '../../boundary/session.ts';
import type { Bundle } from '../../bundle/bundle-source.ts';
import type { ExerciseTexts } from '../../verdict/short-form/glossary.ts';
import type { RawRun } from './raw-run.ts';
import type { Replay } from './replay.ts';

/**
 * A compiled suite. Its code gets `vitest`, `#exercise/...` and other externals from the engine.
 */
export interface SuiteCode extends Bundle {
  /**
   * Hash of the compiled code, which covers everything that affects the verdict except the engine.
   */
  readonly hash: string;
  /** The default seed, if the suite pins one with a line `// @seed 123`. */
  readonly seed?: number;
  /** The test ids in order. A verdict needs exactly these tests. */
  readonly tests: readonly string[];
  /** Prebuilt suites have neither this nor `sourceMap`, which only serve to report mistakes. */
  readonly groups?: SuiteListing['groups'];
  readonly sourceMap?: string;
}

/** What a suite defines. */
export interface SuiteListing {
  /** The ids of the tests that aren't skipped. */
  readonly tests: readonly string[];
  /** The top-level blocks: each one's title, whether it has a test to run, and where it is. */
  readonly groups: readonly {
    readonly group: string;
    readonly runs: boolean;
    readonly stack: string;
  }[];
}

/** Main thread -> suite thread: run one grading. */
export interface GradeCommand {
  readonly suite: SuiteCode;
  readonly entry: EntryFile;
  readonly texts: ExerciseTexts;
  readonly seed: number;
  /** The time limit for one test. */
  readonly timeLimitMs: number;
  /** Record a step-by-step trace for each failed test. */
  readonly trace: boolean;
  /** See GradeRequest. */
  readonly bail?: boolean | undefined;
  /** See GradeRequest. */
  readonly pointsOnly?: boolean | undefined;
  /** Report early on the first failure, not just on the first timeout or crash. */
  readonly slow?: boolean | undefined;
  /** Run only this test, and only the random input that `replay` identifies. */
  readonly only?: { readonly id: string; readonly replay: Replay | null };
  /** What the sandbox should watch during that test. */
  readonly watching?: WatchMode;
  /** Leave the sandbox ready to be reused for another file. */
  readonly reuseSandbox: boolean;
}

/** Main thread -> suite thread: list a suite's tests without running them. */
export interface ListCommand {
  readonly list: Pick<SuiteCode, 'code' | 'externals'>;
  readonly seed: number;
}

/** Suite thread -> main thread. No response is expected. */
export type ThreadEvent =
  | { readonly type: 'listed'; readonly listing: SuiteListing }
  | { readonly type: 'sandbox-ready' }
  | { readonly type: 'early'; readonly run: RawRun }
  | { readonly type: 'done'; readonly run: RawRun; readonly sandboxReusable: boolean }
  /** `suiteStack` is only set for a mistake in the suite. */
  | { readonly type: 'error'; readonly message: string; readonly suiteStack?: string };

/** Suite thread -> main thread. The suite thread blocks until the response arrives. */
export type ThreadRequest =
  | { readonly method: 'sandbox'; readonly previousFailed: boolean }
  | { readonly method: 'why-lost' }
  | { readonly method: 'module'; readonly from: string; readonly specifier: string };

/**
 * The reason why no new sandbox is available: the grading is over, or this machine can't start one.
 */
export interface SandboxRejection {
  /** `no-box` means that no sandbox could be started. Result records store that spelling. */
  readonly unavailable: 'over' | 'no-box';
  readonly message: string;
}

/** The main thread's response to each kind of request. */
export interface ThreadResponses {
  readonly sandbox: ChannelDescriptors | SandboxRejection;
  readonly 'why-lost': SandboxLoss;
  readonly module: ModuleResponse;
}

/** The suite thread's `workerData`: the shared memory behind its ThreadStatus. */
export interface ThreadData {
  readonly statusMemory: SharedArrayBuffer;
}
