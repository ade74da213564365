import type { Session } from '../../boundary/session.ts';
import type { Require } from '../../bundle/run-code.ts';
import type { GradeCommand } from './protocol.ts';
import type { RawRun, RawTest } from './raw-run.ts';
import type { Failure } from './runner/run-tests.ts';

/** Detects a suite's promises that never settle, or that reject without a handler. */
export interface EventLoop {
  /** Awaits a promise, and rejects if nothing is left that could settle it. */
  waitFor(promise: PromiseLike<unknown>): Promise<unknown>;
  /** Lets pending callbacks run, and returns the first unhandled rejection since the last call. */
  takeUnhandledRejection(): Promise<Failure | null>;
}

/** Connects a run to the worker that it's in, which enforces the time limit for each test. */
export interface SuiteHost {
  /** The results from a worker that hung. These tests don't run again. */
  readonly finished?: readonly RawTest[];
  /** Browsers have none. */
  readonly eventLoop?: EventLoop;
  /** Called before each test with its id, and with another unique id before loading or hooks. */
  onTestStart(id: string): void;
  onTestResult?(result: RawTest): void;
  /** Returns the time that the learner's code has used so far. */
  getUsedMs(): number;
  /**
   * Called with the results so far at the first timeout or crash, or at the first failure in a slow
   * suite. The run continues, because later tests can still earn points.
   */
  onEarlyResult?(run: RawRun): void;
}

/** The options for one run of a suite against a session's code. */
export interface SuiteRunOptions
  extends SuiteHost,
    Pick<
      GradeCommand,
      'suite' | 'timeLimitMs' | 'trace' | 'bail' | 'pointsOnly' | 'slow' | 'only'
    > {
  readonly session: Session;
  /** Resolves the suite's imports. */
  readonly require: Require;
}
