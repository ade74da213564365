import type { EntryFile } from '../boundary/session.ts';
import { CurrentSandbox } from '../engine/current-sandbox.ts';
import type { ThreadRequest, ThreadResponses } from '../engine/thread/protocol.ts';
import { ThreadStatus } from '../engine/thread/thread-status.ts';
import type { TimeoutKind } from '../engine/time/time-budget.ts';
import { Watchdog } from '../engine/time/watchdog.ts';
import type { SandboxPool } from '../sandbox/sandbox-pool.ts';
import type { BoxFiles } from './one-box.ts';

/** A learner's part as the main thread sees it: gives its boxes, watches its time, kills what runs over it. */
export class OwnPart {
  readonly pulse = new ThreadStatus();
  private readonly box: CurrentSandbox;
  private watch: Watchdog | undefined;

  constructor(
    readonly id: string,
    readonly entry: EntryFile,
    private readonly files: BoxFiles,
    private readonly supply: SandboxPool,
    private readonly timeLimitMs: number,
  ) {
    this.box = new CurrentSandbox(supply);
  }

  /** The next run starts in a fresh box: nothing of an earlier one must be left in it. */
  freshRun(): void {
    this.close();
    this.supply.prepare();
  }

  /** Watches the time while an order is carried out; `stuck` is told when the simulation itself does not end. */
  startWatch(stuck: () => void): void {
    const limits = { test: this.timeLimitMs, total: Number.POSITIVE_INFINITY };
    this.watch = new Watchdog(this.pulse, limits, (verdict) => this.timePassed(verdict, stuck));
    this.watch.track(this.box.process);
  }

  stopWatch(): void {
    this.watch?.stop();
    this.watch = undefined;
  }

  boxReady(): void {
    this.box.markReady();
    this.watch?.track(this.box.process);
  }

  answer(question: ThreadRequest): Promise<ThreadResponses[ThreadRequest['ask']]> {
    return this.box.handleRequest(question, this.files, (failed) => this.nextBox(failed));
  }

  /** Where in the learner's own lines a stack leads: `etcd/mvcc-store.ts, line 12`; null when nowhere. */
  place(stack: string): string | null {
    const at = this.files.locate(stack);
    return at && `${at.file}, line ${at.line}`;
  }

  kill(): void {
    this.box.kill();
  }

  /** Ends the box for good. Only when the thread does not wait on it. */
  close(): void {
    this.stopWatch();
    this.box.close();
  }

  /** One box a run: what its file remembers is lost with it, so nothing goes on in another. */
  private nextBox(previousFailed: boolean): ThreadResponses['box'] {
    if (this.box.process && !previousFailed)
      return { refused: 'over', message: 'the process has exited' };
    return this.box.next(previousFailed);
  }

  private timePassed(verdict: TimeoutKind, stuck: () => void): void {
    if (verdict === 'stuck') stuck();
    else this.box.kill({ reason: verdict === 'starved' ? 'starved' : 'timed-out', detail: '' });
  }
}
