import type { Exercise } from '../../exercises/index.ts';
import type { SandboxPolicy, SandboxPool } from '../sandbox/sandbox-pool.ts';
import type { ResultRecord } from '../verdict/record.ts';
import { defaultSeed, type GradingOutcome, recordOf } from '../verdict/result.ts';
import { explainFailure, type RunAgain } from './causes/explain-failure.ts';
import { declaredTypes } from './declared/declared-types.ts';
import { readExerciseTexts } from './exercise-texts.ts';
import type { RunOptions } from './grading-run.ts';
import { readGivenLines } from './submission/given-lines.ts';
import { Submission } from './submission/submission.ts';
import { SubmissionProblem } from './submission/submission-problem.ts';
import { loadSuiteCode } from './suite/suite-code.ts';
import { SuiteRunner } from './suite-runner.ts';
import type { GradeCommand, SuiteCode } from './thread/protocol.ts';
import type { RawRun } from './thread/raw-run.ts';

/** What to grade. */
export interface GradeRequest {
  readonly exercise: Exercise;
  /** The learner's folder; only files below it are read. */
  readonly root: string;
  /** The graded file, relative to `root`; by default the exercise's own. */
  readonly file?: string;
  /** Repeats a randomised run; by default derived from the suite, so that equal files get equal verdicts. */
  readonly seed?: number;
  /** Tell of each failed test how it went, step by step: `trace` of the record's tests. */
  readonly trace?: boolean;
  /**
   * Stops at the first failed test, if this is empty: enough for who only asks whether all pass.
   * Otherwise it goes on until the tests with these ids have failed as well.
   */
  readonly untilFailed?: readonly string[] | undefined;
  /** Leaves out the tests that cannot change the points: those of a group whose plain case has failed. */
  readonly pointsOnly?: boolean | undefined;
  /**
   * Whose files these are: the next ones of the same owner may have this one's box, where node and the kit are warm. Each gets a
   * realm of its own. Never the same for two learners: what one leaves behind in the process, the other could find.
   */
  readonly owner?: string | undefined;
  /** How many times its limit a test may take by the clock on the wall, where nobody waits for the verdict; see TimeLimits. */
  readonly patience?: number;
  /** Keeps suite and box on this processor, also for later gradings. That pays in a row of them, if nobody else has the same one. */
  readonly processor?: number | undefined;
  /**
   * Told at once when the first test has run out of time, or has failed in a `slow` exercise, with a record in which the later
   * tests have not run. It is for showing only: the grading goes on, and can give more points.
   */
  readonly onEarly?: ((early: ResultRecord) => void) | undefined;
  /** Stops the grading; the promise then rejects with GradingCancelled. */
  readonly signal?: AbortSignal;
}

/** A grading was stopped because its result is no longer wanted. */
export class GradingCancelled extends Error {
  override readonly name = 'GradingCancelled';
}

/** A grading that begins so soon after another is one of a row, as when a class is graded. */
const rowGapMs = 50;
/** The owner of a file that has none, for as long as it is graded: a failed test is run again in its box. */
const nobody = '\0';

/**
 * A grader keeps a suite thread warm and one box ahead; it grades one request at a time, in order.
 * In a row of gradings the next box starts as soon as one is taken, otherwise when the verdict is out: nobody waits for it then.
 */
export class Grader {
  private lastVerdict = Number.NEGATIVE_INFINITY;
  private queue: Promise<unknown> = Promise.resolve();
  private closed = false;
  private running: AbortController | undefined;

  private constructor(private readonly runner: SuiteRunner) {}

  /** Starts a grader. `sandbox` says which box is demanded; see SandboxDemand. */
  static open(sandbox: SandboxPolicy = 'auto', supply?: SandboxPool): Grader {
    return new Grader(new SuiteRunner(sandbox, supply));
  }

  /** Grades one file and gives its record; the learner's mistakes are in the record, never thrown. */
  grade(request: GradeRequest): Promise<ResultRecord> {
    const turn = this.queue.then(() => this.gradeCancellable(request));
    this.queue = turn.catch(() => {});
    return turn;
  }

  /** Prepares the next grading while nothing else is to be done. */
  warmUp(): void {
    if (!this.closed) this.runner.warmUp();
  }

  /** Ends the thread and every box, and cancels what is under way; resolves when all of it is gone. */
  async close(): Promise<void> {
    this.closed = true;
    this.running?.abort();
    await this.queue;
    await this.runner.close();
  }

  /** Closing the grader cancels as the caller's own signal does. */
  private async gradeCancellable(request: GradeRequest): Promise<ResultRecord> {
    if (this.closed || request.signal?.aborted) throw new GradingCancelled();
    const running = new AbortController();
    const abort = () => running.abort();
    request.signal?.addEventListener('abort', abort, { once: true });
    this.running = running;
    try {
      return await this.gradeNow({ ...request, signal: running.signal });
    } finally {
      this.running = undefined;
      request.signal?.removeEventListener('abort', abort);
    }
  }

  private async gradeNow(request: GradeRequest & { signal: AbortSignal }): Promise<ResultRecord> {
    const started = performance.now();
    const { exercise, signal } = request;
    const inRow = started - this.lastVerdict < rowGapMs;
    this.warmUp();
    const suite = await loadSuiteCode(exercise.id, exercise.answerKey);
    const seed = request.seed ?? suite.seed ?? defaultSeed(suite.hash);
    const file = request.file ?? exercise.file;
    const makeRecord = (outcome: GradingOutcome) => {
      const durationMs = performance.now() - started;
      const { strength } = this.runner;
      return recordOf({ exercise, file, suite, seed, strength, durationMs }, outcome);
    };
    let { onEarly } = request;
    const tellEarly = (outcome: GradingOutcome) => {
      if (!signal.aborted) onEarly?.(makeRecord(outcome));
      // A file can be graded again in a fresh box.
      onEarly = undefined;
    };
    const outcome = await this.outcome(request, { suite, seed, file, inRow, tellEarly });
    this.lastVerdict = performance.now();
    this.runner.warmUpAfter(rowGapMs);
    if (signal.aborted || outcome === 'cancelled') throw new GradingCancelled();
    return makeRecord(outcome);
  }

  private async outcome(
    request: GradeRequest & { signal: AbortSignal },
    { suite, seed, file, inRow, tellEarly }: RunFacts,
  ): Promise<GradingOutcome | 'cancelled'> {
    const { root, exercise, trace = false, untilFailed, pointsOnly, owner, signal } = request;
    try {
      const submission = new Submission(root, file, { providedLines: readGivenLines(exercise) });
      const entry = { ...(await submission.readEntry()), types: declaredTypes(exercise) };
      if (signal.aborted) return 'cancelled';
      const texts = readExerciseTexts(exercise);
      const extent = { untilFailed, pointsOnly, slow: exercise.slow };
      const order = { suite, entry, texts, seed, trace, ...extent, reuseSandbox: true };
      const options = {
        timeLimitMs: exercise.timeLimitMs,
        patience: request.patience,
        owner: owner ?? nobody,
        processor: request.processor,
        nextBoxAtOnce: inRow && owner === undefined,
      };
      const first = { ...options, onEarly: (run: RawRun) => tellEarly({ run, submission }) };
      let outcome = await this.runner.run(order, submission, first, signal);
      // Alone, in a fresh box, it is judged without anything that a file before it has left.
      if (outcome === 'spoiled') {
        this.runner.discardLeft();
        outcome = await this.runner.run(order, submission, first, signal);
      }
      if (typeof outcome === 'string') return 'cancelled';
      if ('broke' in outcome || !isRead(request)) return { ...outcome, submission };
      const runAgain = this.runnerAgain(order, submission, options, signal);
      return { run: await explainFailure(outcome.run, exercise, submission, runAgain), submission };
    } catch (error) {
      if (error instanceof SubmissionProblem) return { problem: error };
      throw error;
    } finally {
      if (owner === undefined) this.runner.discardLeft();
    }
  }

  /** However such a run ends, the verdict stays. The learner's code never shares a box with another file. */
  private runnerAgain(
    order: GradeCommand,
    graded: Submission,
    options: RunOptions,
    signal: AbortSignal,
  ): RunAgain {
    return async (extent, other) => {
      const own = other && {
        entry: { ...order.entry, ...(await other.readEntry()) },
        reuseSandbox: false,
      };
      if (signal.aborted) return undefined;
      const how = { ...options, owner: other ? undefined : options.owner, nextBoxAtOnce: false };
      const outcome = await this.runner.run(
        { ...order, ...extent, ...own },
        other ?? graded,
        how,
        signal,
      );
      return typeof outcome === 'object' && 'run' in outcome ? outcome.run : undefined;
    };
  }
}

interface RunFacts {
  readonly suite: SuiteCode;
  readonly seed: number;
  readonly file: string;
  readonly inRow: boolean;
  readonly tellEarly: (outcome: GradingOutcome) => void;
}

/** Does anybody read the message of the first failure? */
function isRead({ pointsOnly, untilFailed, trace }: GradeRequest): boolean {
  return !pointsOnly && !trace && untilFailed?.length !== 0;
}
