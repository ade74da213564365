import { isFailure } from '../../verdict/rules/test-state.ts';
import { takeAttached, takeSeedAsked } from '../tools/suite-tools.ts';
import { collectSuite, runSuiteCode } from './collect-suite.ts';
import { describeFailure, describeNotRun, describePass } from './describe-test.ts';
import { getAbortReason, toLoadProblem } from './raw-problem.ts';
import type { RawProblem, RawRun, RawTest } from './raw-run.ts';
import { resetPropertyIndex } from './replay.ts';
import { findUnawaited, takePendingCalls } from './require-await.ts';
import { type Coroutine, runCoroutine } from './runner/coroutine.ts';
import { flattenTests, type Group, skipAllExcept, type Test } from './runner/group.ts';
import { type Failure, type RunListener, runTests } from './runner/run-tests.ts';
import { type SuiteError, takeSuiteError } from './suite-error.ts';
import type { SuiteRunOptions } from './suite-run-options.ts';

/** A group starts no more tests once it has used this many times the time limit for one test. */
const groupLimitFactor = 5;

/**
 * Runs a compiled test suite against the learner's code, which `options.session` reaches in a
 * sandbox. It loads the file, collects the tests and runs them in order. It stops early if the file
 * doesn't load, or at the first failure if `bail` is set. Throws SuiteError if the suite itself
 * is broken.
 */
export async function runSuite(options: SuiteRunOptions): Promise<RawRun> {
  const run = new SuiteRun(options);
  run.loadLearnerFile();
  await runCoroutine(runTests(await run.collect(), run), options.eventLoop?.waitFor);
  await run.finish();
  return run.snapshot();
}

class SuiteRun implements RunListener {
  stopped = false;
  private problem: RawProblem | null = null;
  private suiteError: SuiteError | undefined;
  private output = '';
  private tests: readonly Test[] = [];
  private hasReportedEarly = false;
  private recordedMs = 0;
  private readonly results: Map<string, RawTest>;

  constructor(private readonly options: SuiteRunOptions) {
    this.results = new Map(options.finished?.map((result) => [result.id, result]));
  }

  /** Loads the learner's file once, before any test. If it fails to load, no test runs. */
  loadLearnerFile(): void {
    const { session } = this.options;
    this.options.onTestStart('load');
    try {
      session.open();
      this.output = session.printed;
    } catch (error) {
      const problem = toLoadProblem(error as Error, session.stackOf(error) ?? null);
      this.stopWith(problem && { ...problem, output: session.printed });
    }
  }

  async collect(): Promise<Group> {
    const { session, suite, require, only } = this.options;
    session.mayCall = false;
    // A suite that failed to load earlier in this thread may have left calls behind.
    takePendingCalls();
    try {
      const all = await collectSuite(() => runSuiteCode(suite.code, require));
      this.tests = flattenTests(all);
      return only === undefined ? all : skipAllExcept(all, only.id);
    } finally {
      session.mayCall = true;
    }
  }

  /**
   * Decides from the test's own group alone, so a loop or a crash never keeps another group from
   * running. A group whose first test failed can't earn points, so it isn't worth a second timeout
   * or crash. A file that always loops therefore takes one time limit per group.
   */
  shouldSkip({ id, group }: Test): boolean {
    if (this.results.has(id)) return true;
    const { pointsOnly, timeLimitMs } = this.options;
    const earlier = [...this.results.values()].filter((result) => result.group === group);
    const canEarnPoints = earlier[0] === undefined || earlier[0].status === 'passed';
    if (!canEarnPoints && (pointsOnly || earlier.some((result) => result.lostSandbox))) return true;
    const groupMs = earlier.reduce((sum, { usedMs = 0 }) => sum + usedMs, 0);
    return groupMs >= timeLimitMs * groupLimitFactor;
  }

  onTestStart(id: string): void {
    takeAttached();
    takeSeedAsked();
    resetPropertyIndex();
    this.options.session.startTest();
    this.options.onTestStart(id);
  }

  *settle({ id }: Test, failure: Failure | null): Coroutine<Failure | null> {
    const calls = takePendingCalls();
    const unawaited = findUnawaited(calls, `the test "${id}"`, failure !== null);
    this.checkSuite(unawaited);
    const running = calls.flatMap(({ started }) => started ?? []);
    try {
      if (running.length > 0) yield Promise.allSettled(running);
    } catch {
      // The calls can never finish, so they can't disturb the next test.
    }
    const unhandled = yield this.options.eventLoop?.takeUnhandledRejection();
    this.checkSuite();
    return failure ?? (unhandled as Failure | undefined) ?? null;
  }

  onTestEnd(test: Test, failure: Failure | null): void {
    if (this.suiteError) return;
    const { lost, printed } = this.options.session;
    // Losing the sandbox fails the test, even if the test mistook that for the error it expected.
    const effectiveFailure = lost ? { error: lost } : failure;
    if (effectiveFailure) this.fail([test], effectiveFailure);
    else this.record(describePass(test, printed));
  }

  /**
   * Fails the tests that the group's hooks prevented from running, or the last test if they all
   * ran.
   */
  onGroupFailure(group: Group, failure: Failure): void {
    this.checkSuite(findUnawaited(takePendingCalls(), 'a hook', true));
    if (this.stopped) return;
    const tests = flattenTests(group);
    const notRun = tests.filter((test) => !this.results.has(test.id));
    this.fail(notRun.length > 0 ? notRun : tests.slice(-1), failure);
  }

  /** Checks what the last hooks have left behind, and throws if the suite made a mistake. */
  async finish(): Promise<void> {
    this.checkSuite(findUnawaited(takePendingCalls(), 'a hook', false));
    const unhandled = await this.options.eventLoop?.takeUnhandledRejection();
    this.checkSuite();
    if (this.suiteError) throw this.suiteError;
    if (unhandled && !this.stopped) this.fail(this.tests.slice(-1), unhandled);
  }

  /** Returns the results so far. */
  snapshot(): RawRun {
    const { boxesEnded, losses: sandboxesLost } = this.options.session;
    const tests = this.tests.map((test) => this.results.get(test.id) ?? describeNotRun(test));
    return { tests, problem: this.problem, output: this.output, boxesEnded, sandboxesLost };
  }

  /** Stores a result, and charges it the time since the previous one. */
  private record(test: RawTest): void {
    const totalMs = this.options.getUsedMs();
    const result = { ...test, usedMs: totalMs - this.recordedMs };
    this.recordedMs = totalMs;
    this.results.set(test.id, result);
    this.options.onTestResult?.(result);
  }

  private fail(tests: readonly Test[], { error }: Failure): void {
    const abort = getAbortReason(error);
    if (abort) {
      this.stopWith(abort.problem);
      return;
    }
    const failure = describeFailure(error, tests[0]?.name ?? '', this.options);
    const lostSandbox = this.options.session.lost !== undefined;
    for (const test of tests) this.record({ ...describeNotRun(test), ...failure, lostSandbox });
    if (this.options.bail) this.stopped = true;
    const isUrgent = lostSandbox || (this.options.slow && isFailure(failure));
    if (!isUrgent || this.hasReportedEarly) return;
    this.hasReportedEarly = true;
    this.options.onEarlyResult?.(this.snapshot());
  }

  /** Stops if the suite made a mistake. Doesn't throw, because that would only fail the test. */
  private checkSuite(unawaited?: SuiteError): void {
    const error = takeSuiteError() ?? unawaited;
    if (!error) return;
    this.stopped = true;
    this.suiteError ??= error;
  }

  private stopWith(problem: RawProblem | null): void {
    this.stopped = true;
    this.problem ??= problem;
  }
}
