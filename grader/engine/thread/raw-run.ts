import type { WatchReport } from '../../boundary/protocol.ts';
import type { Difference } from '../../verdict/record.ts';
import type { Replay } from './replay.ts';

/**
 * One test's result as the thread that runs the suite saw it. Stack locations still refer to the
 * compiled code. `did` lists the calls that the test made to the learner's code.
 */
export interface RawTest {
  readonly id: string;
  readonly group: string;
  readonly name: string;
  readonly status: 'passed' | 'failed' | 'timed-out' | 'not-run';
  readonly did: readonly string[];
  readonly compared?: string;
  readonly expected: string | null;
  readonly received: string | null;
  readonly differences?: readonly Difference[];
  readonly message: string;
  /** The stack of an error in the learner's code, as reported by the sandbox. */
  readonly stack: string | null;
  readonly output: string;
  /** True if the test used random input or read the seed. */
  readonly random: boolean;
  /** Identifies the minimal failing random input, so that it can be replayed. */
  readonly replay?: Replay | null;
  /** A failed test's step-by-step trace. Only set on request. */
  readonly trace?: readonly string[];
  /** Advice that a passed test left for the learner. */
  readonly advice?: string;
  readonly isRootCause?: boolean;
  /** The time that the learner's code used in this test and its hooks. */
  readonly usedMs?: number;
  /** True if the learner's code crashed or had to be stopped. */
  readonly lostSandbox?: boolean;
  /**
   * The errors and argument mutations that the sandbox recorded. Only set when a failed test is
   * rerun to diagnose it.
   */
  readonly watched?: WatchReport | undefined;
}

/**
 * The reason why a run stopped: the file didn't load, time ran out, or the grader had a problem.
 */
export interface RawProblem {
  /** Stored in result records. `no-box` means that no sandbox could be started. */
  readonly kind: 'load' | 'timed-out' | 'no-box' | 'overloaded';
  readonly message: string;
  readonly stack: string | null;
  /** What the learner's code printed before that. */
  readonly output?: string;
}

/** The results of one run of a suite. */
export interface RawRun {
  readonly tests: readonly RawTest[];
  readonly problem: RawProblem | null;
  /** What the learner's code printed while it loaded, unless `problem` has it. */
  readonly output?: string;
  /**
   * How many of the `sandboxesLost` exited or crashed, as opposed to being stopped by the grader.
   */
  readonly boxesEnded: number;
  /**
   * The number of sandboxes that became unusable for any reason, including those killed after a
   * timeout.
   */
  readonly sandboxesLost: number;
}
