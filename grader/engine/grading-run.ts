import { listDescendants } from '../sandbox/process-tree.ts';
import { pinToProcessor } from '../sandbox/processors.ts';
import type { SandboxPool } from '../sandbox/sandbox-pool.ts';
import { CurrentSandbox } from './current-sandbox.ts';
import type { Submission } from './submission/submission.ts';
import type { SuiteThread, ThreadHost } from './suite-thread.ts';
import type {
  GradeCommand,
  ThreadEvent,
  ThreadRequest,
  ThreadResponses,
} from './thread/protocol.ts';
import type { RawRun } from './thread/raw-run.ts';
import type { TimeoutKind } from './time/time-budget.ts';
import { Watchdog } from './time/watchdog.ts';

/**
 * How the suite thread's work on one submission ended. `tainted` means that a reused sandbox was
 * lost, possibly because of an earlier file, so the result is meaningless.
 */
export type RunOutcome = FinishedRun | 'cancelled' | 'tainted';

type FinishedRun =
  | { readonly run: RawRun }
  | { readonly internalError: string; readonly suiteStack?: string | undefined };

export interface RunOptions {
  /** Lets a test take this multiple of its time limit in wall-clock time. */
  readonly wallClockFactor?: number | undefined;
  /** Identifies whose files these are. Files with the same owner may reuse a sandbox. */
  readonly owner: string | undefined;
  /** The CPU to pin the suite thread and the sandbox to. */
  readonly processor?: number | undefined;
  /** Starts the next sandbox as soon as one is taken. */
  readonly prestartNextSandbox: boolean;
  /** Receives the results so far at the first timeout or crash. See GradeRequest. */
  readonly onEarly?: (run: RawRun) => void;
}

/** How long a canceled grading gets to finish before the suite is considered stuck. */
const cancelGraceMs = 2000;

/**
 * Supervises one grading from the main thread. The suite runs in a worker thread that blocks while
 * it calls the learner's code in a sandbox, so it can't time itself. This class provides the
 * sandboxes, enforces the time limits, and kills code that exceeds them.
 */
export class GradingRun implements ThreadHost {
  private readonly sandbox: CurrentSandbox;
  /** Once this is set, no new sandbox starts, so the remaining tests can't run. */
  private isStopped = false;
  private sandboxReusable = false;
  private watchdog: Watchdog | undefined;
  private readonly finished = Promise.withResolvers<FinishedRun>();

  constructor(
    private readonly thread: SuiteThread,
    private readonly pool: SandboxPool,
    private readonly submission: Submission,
    private readonly options: RunOptions,
  ) {
    this.sandbox = new CurrentSandbox(pool, options.owner);
  }

  /** Runs the suite and resolves when the thread is done. `signal` cancels the run. */
  async start(command: GradeCommand, signal: AbortSignal): Promise<RunOutcome> {
    if (signal.aborted) return 'cancelled';
    let graceTimer: NodeJS.Timeout | undefined;
    const cancel = () => {
      this.isStopped = true;
      this.sandbox.kill();
      graceTimer = setTimeout(
        () => this.finished.resolve({ internalError: 'the suite could not be stopped' }),
        cancelGraceMs,
      );
    };
    signal.addEventListener('abort', cancel, { once: true });
    const limits = { test: command.timeLimitMs, wallClockFactor: this.options.wallClockFactor };
    this.watchdog = new Watchdog(this.thread.status, limits, (kind) => this.handleTimeout(kind));
    this.thread.startCommand(command, this);
    const outcome = await this.finished.promise;
    this.watchdog.stop();
    clearTimeout(graceTimer);
    signal.removeEventListener('abort', cancel);
    this.thread.markIdle();
    if (signal.aborted && 'run' in outcome) return 'cancelled';
    return this.sandbox.isTainted ? 'tainted' : outcome;
  }

  /**
   * Discards the last sandbox, or returns it to the pool if it's reusable. Call this only when the
   * thread is no longer waiting on it.
   */
  close(): void {
    this.sandbox.close(this.sandboxReusable);
  }

  handleEvent(event: ThreadEvent): void {
    switch (event.type) {
      case 'sandbox-ready':
        this.sandbox.markReady();
        this.watchdog?.track(this.sandbox.process);
        this.pinToProcessor(this.options.processor);
        break;
      case 'early':
        this.options.onEarly?.(event.run);
        break;
      case 'done':
        this.sandboxReusable = event.sandboxReusable;
        if (event.run.sandboxesLost > 0) this.sandbox.recordLoss();
        this.finished.resolve({ run: event.run });
        break;
      case 'error':
        this.finished.resolve({ internalError: event.message, suiteStack: event.suiteStack });
        break;
    }
  }

  handleRequest(request: ThreadRequest): Promise<ThreadResponses[ThreadRequest['method']]> {
    return this.sandbox.handleRequest(request, this.submission, (failed) =>
      this.nextSandbox(failed),
    );
  }

  private pinToProcessor(processor: number | undefined): void {
    const sandbox = this.sandbox.process;
    if (processor === undefined || sandbox?.pid === undefined || this.pool.isReused(sandbox))
      return;
    pinToProcessor(this.thread.status.threadId, processor);
    // The sandbox's last descendant process is the one that runs Node.
    pinToProcessor(listDescendants(sandbox.pid).at(-1) ?? sandbox.pid, processor);
  }

  private nextSandbox(previousFailed: boolean): ThreadResponses['sandbox'] {
    this.watchdog?.track(null);
    if (this.isStopped) {
      this.close();
      return { unavailable: 'over', message: 'grading was stopped' };
    }
    const sandbox = this.sandbox.next(previousFailed);
    if (this.options.prestartNextSandbox && !('unavailable' in sandbox))
      setImmediate(() => this.pool.prepare());
    return sandbox;
  }

  private handleTimeout(kind: TimeoutKind): void {
    if (kind === 'stuck') this.finished.resolve({ internalError: 'the suite never finished' });
    else if (kind === 'starved') this.sandbox.kill({ reason: 'starved', detail: '' });
    else this.sandbox.stop({ reason: 'timed-out', detail: '' });
  }
}
