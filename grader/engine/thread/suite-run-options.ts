import type { Session } from '../../boundary/session.ts';
import type { Require } from '../../bundle/run-code.ts';
import type { SuiteCode } from './protocol.ts';
import type { RawRun } from './raw-run.ts';

/** The options for one run of a suite against a session's code. */
export interface SuiteRunOptions {
  readonly suite: SuiteCode;
  readonly session: Session;
  /** Resolves the suite's imports. */
  readonly require: Require;
  /** Record a step-by-step trace for each failed test. */
  readonly trace: boolean;
  /** Stop once at least one test has failed, including all tests with these ids. */
  readonly untilFailed: readonly string[] | undefined;
  /** Skip the rest of a group if its first test fails. */
  readonly pointsOnly?: boolean | undefined;
  /** Run only the test with this id. */
  readonly only?: string | undefined;
  /** See GradeCommand. */
  readonly slow?: boolean | undefined;
  /** Called before each test. */
  onTestStart(): void;
  /**
   * Called with the results so far at the first timeout, or at the first failure in a slow suite.
   * The run continues, because later tests can still earn points.
   */
  onEarlyResult?(run: RawRun): void;
}
