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
import { type TimeoutKind, totalLimitFactor } from './time/time-budget.ts';
import { Watchdog } from './time/watchdog.ts';

/**
 * How the suite thread's work on one submission ended. `spoiled`: it lost a box that had held other files, which may be why,
 * so that it says nothing.
 */
export type RunOutcome =
  | { readonly run: RawRun }
  | { readonly broke: string }
  | 'cancelled'
  | 'spoiled';

type Ended = { readonly run: RawRun } | { readonly broke: string };

/** How a grading is run. */
export interface RunOptions {
  readonly timeLimitMs: number;
  /** See TimeLimits. */
  readonly wallClockFactor?: number | undefined;
  /** Whose files may follow each other in a box; see GradeRequest. */
  readonly owner: string | undefined;
  /** See GradeRequest. */
  readonly processor?: number | undefined;
  /** True to start the next box as soon as one is taken. */
  readonly nextBoxAtOnce: boolean;
  /** Told how the run stands; see GradeRequest. */
  readonly onEarly?: (run: RawRun) => void;
}

/** A cancelled grading ends by itself, unless the suite is stuck. */
const graceMs = 2000;

/** One grading as the main thread sees it: gives boxes, watches the time, kills what runs over it. */
export class GradingRun implements ThreadHost {
  private readonly box: CurrentSandbox;
  private over = false;
  private boxLeft = false;
  private watch: Watchdog | undefined;
  private finish: (outcome: Ended) => void = () => {};

  constructor(
    private readonly thread: SuiteThread,
    private readonly supply: SandboxPool,
    private readonly submission: Submission,
    private readonly options: RunOptions,
  ) {
    this.box = new CurrentSandbox(supply, options.owner);
  }

  /** Runs the suite and resolves when the thread is done with it; `signal` cancels. */
  async start(order: GradeCommand, signal: AbortSignal): Promise<RunOutcome> {
    if (signal.aborted) return 'cancelled';
    let grace: NodeJS.Timeout | undefined;
    const cancel = () => {
      this.end();
      grace = setTimeout(() => this.finish({ broke: 'the suite could not be stopped' }), graceMs);
    };
    signal.addEventListener('abort', cancel, { once: true });
    const { timeLimitMs, wallClockFactor } = this.options;
    const limits = {
      test: timeLimitMs,
      total: timeLimitMs * totalLimitFactor,
      ...(wallClockFactor !== undefined && { patience: wallClockFactor }),
    };
    this.watch = new Watchdog(this.thread.pulse, limits, (verdict) => this.timePassed(verdict));
    const outcome = await new Promise<Ended>((resolve) => {
      this.finish = resolve;
      this.thread.begin(order, this);
    });
    this.watch.stop();
    clearTimeout(grace);
    signal.removeEventListener('abort', cancel);
    this.thread.rest();
    if (signal.aborted && 'run' in outcome) return 'cancelled';
    return this.box.isTainted ? 'spoiled' : outcome;
  }

  /** Ends the last box, or gives it back if it was left ready. Only when the thread no longer waits on it. */
  close(): void {
    this.box.close(this.boxLeft);
  }

  notice(notice: ThreadEvent): void {
    switch (notice.say) {
      case 'box-ready':
        this.box.markReady();
        this.watch?.track(this.box.process);
        this.keepTogether(this.options.processor);
        break;
      case 'early':
        this.options.onEarly?.(notice.run);
        break;
      case 'done':
        this.boxLeft = notice.sandboxReusable;
        if (notice.run.sandboxesLost > 0) this.box.recordLoss();
        this.finish({ run: notice.run });
        break;
      case 'broke':
        this.finish({ broke: notice.message });
        break;
    }
  }

  answer(question: ThreadRequest): Promise<ThreadResponses[ThreadRequest['ask']]> {
    return this.box.handleRequest(question, this.submission, (failed) => this.nextBox(failed));
  }

  private keepTogether(processor: number | undefined): void {
    const box = this.box.process;
    if (processor === undefined || box?.pid === undefined || this.supply.isReused(box)) return;
    pinToProcessor(this.thread.pulse.threadId, processor);
    // The last process of a box is its program.
    pinToProcessor(listDescendants(box.pid).at(-1) ?? box.pid, processor);
  }

  private nextBox(previousFailed: boolean): ThreadResponses['box'] {
    this.watch?.track(null);
    if (this.over) {
      this.close();
      return { refused: 'over', message: 'grading was stopped' };
    }
    const box = this.box.next(previousFailed);
    if (this.options.nextBoxAtOnce && !('refused' in box))
      setImmediate(() => this.supply.prepare());
    return box;
  }

  private timePassed(verdict: TimeoutKind): void {
    if (verdict === 'stuck') this.finish({ broke: 'the suite never finished' });
    else if (verdict === 'starved') this.box.kill({ reason: 'starved', detail: '' });
    else if (verdict === 'test') this.box.stop({ reason: 'timed-out', detail: '' });
    else {
      this.over = true;
      this.box.stop({ reason: 'timed-out', detail: 'time limit for the whole suite' });
    }
  }

  /** No more boxes: the rest of the tests cannot run. */
  private end(): void {
    this.over = true;
    this.box.kill();
  }
}
