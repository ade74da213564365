import { type SandboxPolicy, SandboxPool } from '../sandbox/sandbox-pool.ts';
import type { ResultRecord } from '../verdict/record.ts';
import { GradingRun, type RunOptions, type RunOutcome } from './grading-run.ts';
import type { Submission } from './submission/submission.ts';
import { SuiteThread } from './suite-thread.ts';
import type { GradeCommand } from './thread/protocol.ts';

/** After so many gradings the suite thread is replaced: what piles up in one does not grow with their number. Costs 0.1 s. */
const gradingsOfAThread = 500;

/** Runs suites in a thread, and the learner's code in boxes. The site has a runner of its own in the place of this one. */
export class SuiteRunner {
  private thread: SuiteThread | undefined;
  private gradings = 0;
  private soon: NodeJS.Timeout | undefined;

  constructor(
    sandbox: SandboxPolicy,
    private readonly supply = new SandboxPool(sandbox),
  ) {}

  /** Where the learner's code runs, as a record says it. */
  get strength(): ResultRecord['sandbox'] {
    return this.supply.strength;
  }

  /** Prepares the next run. */
  warmUp(): void {
    clearTimeout(this.soon);
    this.thread ??= SuiteThread.start();
    this.supply.prepare();
  }

  /** The same after a while, unless a run has begun by then. */
  warmUpAfter(ms: number): void {
    this.soon = setTimeout(() => this.warmUp(), ms).unref();
  }

  /** The next run gets a box in which nothing has run. */
  discardLeft(): void {
    this.supply.discardIdle();
  }

  /** Only when no run is under way. */
  async close(): Promise<void> {
    clearTimeout(this.soon);
    await this.dropThread();
    await this.supply.close();
  }

  async run(
    order: GradeCommand,
    submission: Submission,
    options: RunOptions,
    signal: AbortSignal,
  ): Promise<RunOutcome> {
    this.thread ??= SuiteThread.start();
    const run = new GradingRun(this.thread, this.supply, submission, options);
    const outcome = await run.start(order, signal);
    this.gradings += 1;
    if (this.isSpent(outcome)) await this.dropThread();
    run.close();
    return outcome;
  }

  /** A thread that broke is not trusted with the next grading, and none serves for ever. */
  private isSpent(outcome: RunOutcome): boolean {
    const broke = typeof outcome === 'object' && 'broke' in outcome;
    return broke || this.gradings >= gradingsOfAThread;
  }

  private async dropThread(): Promise<void> {
    await this.thread?.stop();
    this.thread = undefined;
    this.gradings = 0;
  }
}
