import { type SandboxPolicy, SandboxPool } from '../sandbox/sandbox-pool.ts';
import type { ResultRecord } from '../verdict/record.ts';
import { GradingRun, type RunOptions, type RunOutcome } from './grading-run.ts';
import type { Submission } from './submission/submission.ts';
import { SuiteThread } from './suite-thread.ts';
import type { GradeCommand } from './thread/protocol.ts';

/**
 * The suite thread is replaced after this many gradings, so that leaked memory stays bounded.
 * Replacing it costs 0.1 s.
 */
const maxGradingsPerThread = 500;

/**
 * Runs suites in a worker thread and the learner's code in sandboxes. The website swaps in its own
 * implementation.
 */
export class SuiteRunner {
  private thread: SuiteThread | undefined;
  private gradingCount = 0;
  private warmUpTimer: NodeJS.Timeout | undefined;

  constructor(
    sandbox: SandboxPolicy,
    private readonly pool = new SandboxPool(sandbox),
  ) {}

  /** The kind of sandbox that the learner's code runs in, as stored in a record. */
  get strength(): ResultRecord['sandbox'] {
    return this.pool.strength;
  }

  /** Prepares for the next run. */
  warmUp(): void {
    clearTimeout(this.warmUpTimer);
    this.thread ??= SuiteThread.start();
    this.pool.prepare();
  }

  /** Calls `warmUp` after a delay, unless a run has started by then. */
  warmUpAfter(ms: number): void {
    this.warmUpTimer = setTimeout(() => this.warmUp(), ms).unref();
  }

  /** Discards used sandboxes, so that the next run gets a fresh one. */
  discardIdleSandboxes(): void {
    this.pool.discardIdle();
  }

  /** Call this only when no run is in progress. */
  async close(): Promise<void> {
    clearTimeout(this.warmUpTimer);
    await this.dropThread();
    await this.pool.close();
  }

  async run(
    command: GradeCommand,
    submission: Submission,
    options: RunOptions,
    signal: AbortSignal,
  ): Promise<RunOutcome> {
    this.thread ??= SuiteThread.start();
    const run = new GradingRun(this.thread, this.pool, submission, options);
    const outcome = await run.start(command, signal);
    this.gradingCount += 1;
    const hasCrashed = typeof outcome === 'object' && 'internalError' in outcome;
    if (hasCrashed || this.gradingCount >= maxGradingsPerThread) await this.dropThread();
    run.close();
    return outcome;
  }

  private async dropThread(): Promise<void> {
    await this.thread?.stop();
    this.thread = undefined;
    this.gradingCount = 0;
  }
}
