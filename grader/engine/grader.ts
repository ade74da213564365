import type { Exercise } from '../../exercises/index.ts';
import type { SandboxPolicy, SandboxPool } from '../sandbox/sandbox-pool.ts';
import type { ResultRecord } from '../verdict/record.ts';
import { createResultRecord, defaultSeed, type GradingOutcome } from '../verdict/result.ts';
import { getExerciseSteps } from '../verdict/rules/steps.ts';
import { explainFailure, type RerunTest } from './causes/explain-failure.ts';
import { markRootCause } from './causes/find-root-cause.ts';
import { declaredTypes } from './declared/declared-types.ts';
import { readExerciseTexts } from './exercise-texts.ts';
import type { RunOptions } from './grading-run.ts';
import { readProvidedLines } from './submission/provided-lines.ts';
import { Submission } from './submission/submission.ts';
import { SubmissionProblem } from './submission/submission-problem.ts';
import { loadSuiteCode } from './suite/suite-code.ts';
import { SuiteRunner } from './suite-runner.ts';
import type { GradeCommand, SuiteCode } from './thread/protocol.ts';
import type { RawRun } from './thread/raw-run.ts';

export interface GradeRequest {
  readonly exercise: Exercise;
  /** The learner's workspace directory. Only files inside it are read. */
  readonly root: string;
  /** The file to grade, relative to `root`. Defaults to the exercise's file. */
  readonly file?: string;
  /** Grades this text in place of the file's own. Its imports still come from `root`. */
  readonly source?: string;
  /**
   * Reproduces a randomized run. By default it's derived from the suite, so identical files get
   * identical verdicts.
   */
  readonly seed?: number;
  /** Adds a step-by-step `trace` to each failed test in the record. */
  readonly trace?: boolean;
  /** Stops at the first failed test, which is enough to know whether all pass. */
  readonly bail?: boolean | undefined;
  /**
   * Skips what can't change the points: the rest of a group whose basic case has failed, and the
   * diagnosis of a failure.
   */
  readonly pointsOnly?: boolean | undefined;
  /** Runs only the test with this id. */
  readonly only?: string | undefined;
  /**
   * Identifies whose files these are. Later files of the same owner may reuse this sandbox, where
   * Node and the kit are already warm. Each file still gets a fresh JavaScript context. Never give
   * two learners the same owner, because one could find what the other left in the process.
   */
  readonly owner?: string | undefined;
  /**
   * Lets a test take this multiple of its time limit in wall-clock time, for example on a busy
   * machine. Raise it when no one is waiting for the verdict.
   */
  readonly wallClockFactor?: number;
  /**
   * Pins the suite thread and the sandbox to this CPU, for later gradings too. This speeds up a
   * batch of gradings if nothing else uses that CPU.
   */
  readonly processor?: number | undefined;
  /**
   * Called as soon as the first test times out or crashes, or fails in a `slow` exercise, with a
   * record in which later tests haven't run. It's for display only: grading continues and may award
   * more points.
   */
  readonly onEarly?: ((early: ResultRecord) => void) | undefined;
  /** Cancels the grading. The promise then rejects with GradingCancelled. */
  readonly signal?: AbortSignal;
}

/** Thrown when a grading is canceled because its result is no longer needed. */
export class GradingCancelled extends Error {
  override readonly name = 'GradingCancelled';
}

/**
 * A grading that starts this soon after another counts as part of a batch, as when a class is
 * graded.
 */
const batchGapMs = 50;
/**
 * A temporary owner for a file without one, so that a failed test can be rerun in the same sandbox.
 */
const anonymousOwner = '\0';

/**
 * Grades learner files one request at a time, in order. The exercise's test suite runs in a worker
 * thread and calls the learner's code in a sandbox process. After a failure, a test may be rerun to
 * diagnose the cause.
 *
 * The thread is kept warm, and one sandbox is started in advance. During a batch of gradings, the
 * next sandbox starts as soon as one is taken. Otherwise it starts after the verdict, so that it
 * doesn't delay it.
 */
export class Grader {
  private lastVerdictAt = Number.NEGATIVE_INFINITY;
  private queue: Promise<unknown> = Promise.resolve();
  private readonly closing = new AbortController();

  private constructor(private readonly runner: SuiteRunner) {}

  /** Creates a grader. `sandbox` sets the required isolation. */
  static open(sandbox: SandboxPolicy = 'auto', pool?: SandboxPool): Grader {
    return new Grader(new SuiteRunner(sandbox, pool));
  }

  /**
   * Grades one file and returns its record. The learner's mistakes are reported in the record,
   * never thrown.
   */
  grade(request: GradeRequest): Promise<ResultRecord> {
    const result = this.queue.then(() => this.gradeCancellable(request));
    this.queue = result.catch(() => {});
    return result;
  }

  /** Prepares for the next grading. Call it while idle. */
  warmUp(): void {
    if (!this.closing.signal.aborted) this.runner.warmUp();
  }

  /**
   * Cancels any running grading and stops the thread and all sandboxes. Resolves once they're gone.
   */
  async close(): Promise<void> {
    this.closing.abort();
    await this.queue;
    await this.runner.close();
  }

  /** Grades with a signal that both the caller's signal and `close` can abort. */
  private async gradeCancellable(request: GradeRequest): Promise<ResultRecord> {
    const signal = AbortSignal.any([this.closing.signal, request.signal ?? []].flat());
    if (signal.aborted) throw new GradingCancelled();
    return this.gradeNow({ ...request, signal });
  }

  private async gradeNow(request: GradeRequest & { signal: AbortSignal }): Promise<ResultRecord> {
    const started = performance.now();
    const { exercise, signal } = request;
    const inBatch = started - this.lastVerdictAt < batchGapMs;
    this.warmUp();
    const suite = await loadSuiteCode(exercise.id, exercise.answerKey);
    const seed = request.seed ?? suite.seed ?? defaultSeed(suite.hash);
    const file = request.file ?? exercise.file;
    const createRecord = (outcome: GradingOutcome) => {
      const durationMs = performance.now() - started;
      const { strength } = this.runner;
      return createResultRecord({ exercise, file, suite, seed, strength, durationMs }, outcome);
    };
    let { onEarly } = request;
    const reportEarly = (outcome: GradingOutcome) => {
      if (!signal.aborted) onEarly?.(createRecord(outcome));
      // Report only once, even if the file is graded again in a fresh sandbox.
      onEarly = undefined;
    };
    const outcome = await this.runGrading(request, { suite, seed, file, inBatch, reportEarly });
    this.lastVerdictAt = performance.now();
    this.runner.warmUpAfter(batchGapMs);
    if (signal.aborted || outcome === 'cancelled') throw new GradingCancelled();
    return createRecord(outcome);
  }

  private async runGrading(
    request: GradeRequest & { signal: AbortSignal },
    { suite, seed, file, inBatch, reportEarly }: RunContext,
  ): Promise<GradingOutcome | 'cancelled'> {
    const { root, exercise, trace = false, bail, pointsOnly, owner, signal } = request;
    try {
      const submission = new Submission(root, file, {
        providedLines: readProvidedLines(exercise),
        source: request.source,
      });
      const entry = { ...(await submission.readEntry()), types: declaredTypes(exercise) };
      if (signal.aborted) return 'cancelled';
      const texts = readExerciseTexts(exercise);
      const only = request.only && { only: { id: request.only, replay: null } };
      const { slow, timeLimitMs } = exercise;
      const scope = { bail, pointsOnly, slow, timeLimitMs, ...only };
      const command = { suite, entry, texts, seed, trace, ...scope, reuseSandbox: true };
      const options = {
        wallClockFactor: request.wallClockFactor,
        owner: owner ?? anonymousOwner,
        processor: request.processor,
        prestartNextSandbox: inBatch && owner === undefined,
      };
      const firstRunOptions = {
        ...options,
        onEarly: (run: RawRun) => reportEarly({ run, submission }),
      };
      let outcome = await this.runner.run(command, submission, firstRunOptions, signal);
      // A reused sandbox was lost. Grade again in a fresh one, unaffected by earlier files.
      if (outcome === 'tainted') {
        this.runner.discardIdleSandboxes();
        outcome = await this.runner.run(command, submission, firstRunOptions, signal);
      }
      if (typeof outcome === 'string') return 'cancelled';
      const problem =
        'run' in outcome && submission.findSyntaxError(outcome.run.problem?.message ?? '');
      if (problem) return { problem };
      if ('internalError' in outcome) return { ...outcome, submission };
      const solution = {
        steps: getExerciseSteps(exercise),
        stub: texts.stub,
        source: submission.getText(file),
      };
      const run = { ...outcome.run, tests: markRootCause(outcome.run.tests, solution) };
      if (pointsOnly || trace) return { run, submission };
      const rerun = this.createRerunner(command, submission, options, signal);
      return { run: await explainFailure(run, exercise, submission, rerun), submission };
    } catch (error) {
      if (error instanceof SubmissionProblem) return { problem: error };
      throw error;
    } finally {
      if (owner === undefined) this.runner.discardIdleSandboxes();
    }
  }

  /**
   * Creates the function that reruns a test for diagnosis. A rerun never changes the verdict, and
   * the learner's code never shares a sandbox with another file.
   */
  private createRerunner(
    command: GradeCommand,
    graded: Submission,
    options: RunOptions,
    signal: AbortSignal,
  ): RerunTest {
    return async (scope, other) => {
      const otherEntry = other && {
        entry: { ...command.entry, ...(await other.readEntry()) },
        reuseSandbox: false,
      };
      if (signal.aborted) return undefined;
      const rerunOptions = {
        ...options,
        owner: other ? undefined : options.owner,
        prestartNextSandbox: false,
      };
      const outcome = await this.runner.run(
        { ...command, ...scope, ...otherEntry },
        other ?? graded,
        rerunOptions,
        signal,
      );
      return typeof outcome === 'object' && 'run' in outcome ? outcome.run : undefined;
    };
  }
}

interface RunContext {
  readonly suite: SuiteCode;
  readonly seed: number;
  readonly file: string;
  readonly inBatch: boolean;
  readonly reportEarly: (outcome: GradingOutcome) => void;
}
