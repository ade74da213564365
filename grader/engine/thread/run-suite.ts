import { isFailure } from '../../verdict/rules/test-state.ts';
import { takeAttached, takeSeedAsked } from '../tools/suite-tools.ts';
import { collectSuite, runSuiteCode } from './collect-suite.ts';
import { describeFailure, describeNotRun, describePass } from './describe-test.ts';
import { getAbortReason, toLoadProblem } from './raw-problem.ts';
import type { RawProblem, RawRun, RawTest } from './raw-run.ts';
import { resetPropertyIndex } from './replay.ts';
import { runCoroutine } from './runner/coroutine.ts';
import { flattenTests, type Group, skipAllExcept, type Test } from './runner/group.ts';
import { type Failure, type RunListener, runTests } from './runner/run-tests.ts';
import type { SuiteRunOptions } from './suite-run-options.ts';

/** The remaining tests are skipped once this many sandboxes have been lost. */
const maxLostSandboxes = 3;

/**
 * Runs a compiled test suite against the learner's code, which `options.session` reaches in a
 * sandbox. It loads the file, collects the tests and runs them in order. It stops early if the file
 * doesn't load, too many sandboxes are lost, or all the tests in `untilFailed` have failed. Throws
 * if the suite itself is broken.
 */
export async function runSuite(options: SuiteRunOptions): Promise<RawRun> {
  const run = new SuiteRun(options);
  run.loadLearnerFile();
  await runCoroutine(runTests(await run.collect(), run));
  return run.snapshot();
}

class SuiteRun implements RunListener {
  private problem: RawProblem | null = null;
  private output = '';
  private tests: readonly Test[] = [];
  private hasReportedEarly = false;
  private finished = false;
  private readonly results = new Map<Test, RawTest>();
  private readonly awaitedFailures: Set<string> | undefined;

  constructor(private readonly options: SuiteRunOptions) {
    this.awaitedFailures = options.untilFailed && new Set(options.untilFailed);
  }

  get stopped(): boolean {
    return this.finished || this.options.session.losses >= maxLostSandboxes;
  }

  /** Loads the learner's file once, before any test. If it fails to load, no test runs. */
  loadLearnerFile(): void {
    const { session } = this.options;
    this.options.onTestStart();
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
    try {
      const all = await collectSuite(() => runSuiteCode(suite.code, require));
      const selected = only === undefined ? all : skipAllExcept(all, only);
      this.tests = flattenTests(selected);
      return selected;
    } finally {
      session.mayCall = true;
    }
  }

  shouldSkip(test: Test): boolean {
    if (!this.options.pointsOnly) return false;
    const first = [...this.results.values()].find(({ group }) => group === test.group);
    return first !== undefined && first.status !== 'passed';
  }

  onTestStart(): void {
    takeAttached();
    takeSeedAsked();
    resetPropertyIndex();
    this.options.session.startTest();
    this.options.onTestStart();
  }

  onTestEnd(test: Test, failure: Failure | null): void {
    const { lost, printed } = this.options.session;
    // Losing the sandbox fails the test, even if the test mistook that for the error it expected.
    const effectiveFailure = lost ? { error: lost } : failure;
    if (effectiveFailure) this.fail([test], effectiveFailure);
    else this.results.set(test, describePass(test, printed));
  }

  /**
   * Fails the tests that the group's hooks prevented from running, or the last test if they all
   * ran.
   */
  onGroupFailure(group: Group, failure: Failure): void {
    if (this.stopped) return;
    const tests = flattenTests(group).filter(({ run }) => run);
    const notRun = tests.filter((test) => !this.results.has(test));
    this.fail(notRun.length > 0 ? notRun : tests.slice(-1), failure);
  }

  /** Returns the results so far. */
  snapshot(): RawRun {
    const { boxesEnded, losses: sandboxesLost } = this.options.session;
    const tests = this.tests.map((test) => this.results.get(test) ?? describeNotRun(test));
    return { tests, problem: this.problem, output: this.output, boxesEnded, sandboxesLost };
  }

  private fail(tests: readonly Test[], { error }: Failure): void {
    const abort = getAbortReason(error);
    if (abort) {
      this.stopWith(abort.problem);
      return;
    }
    const failure = describeFailure(error, tests[0]?.name ?? '', this.options);
    for (const test of tests) {
      this.results.set(test, { ...describeNotRun(test), ...failure });
      this.awaitedFailures?.delete(test.id);
    }
    this.finished ||= this.awaitedFailures?.size === 0;
    const isUrgent = this.options.slow ? isFailure(failure) : failure.status === 'timed-out';
    if (!isUrgent || this.hasReportedEarly) return;
    this.hasReportedEarly = true;
    this.options.onEarlyResult?.(this.snapshot());
  }

  private stopWith(problem: RawProblem | null): void {
    this.finished = true;
    this.problem ??= problem;
  }
}
