import { t } from '../../text/messages.ts';
import type { EntryFile } from '../boundary/session.ts';
import { CurrentSandbox } from '../engine/current-sandbox.ts';
import type { ThreadRequest, ThreadResponses } from '../engine/thread/protocol.ts';
import { ThreadStatus } from '../engine/thread/thread-status.ts';
import type { TimeoutKind } from '../engine/time/time-budget.ts';
import { Watchdog } from '../engine/time/watchdog.ts';
import type { SandboxPool } from '../sandbox/sandbox-pool.ts';
import type { SandboxFiles } from './shared-sandbox.ts';

/**
 * The main thread's handle on a learner's part. It provides the part's sandbox and kills it when it
 * exceeds the time limit.
 */
export class LearnerPart {
  readonly status = new ThreadStatus();
  private readonly sandbox: CurrentSandbox;
  private watchdog: Watchdog | undefined;

  constructor(
    readonly id: string,
    readonly entry: EntryFile,
    private readonly files: SandboxFiles,
    private readonly pool: SandboxPool,
    private readonly timeLimitMs: number,
  ) {
    this.sandbox = new CurrentSandbox(pool);
  }

  /** Prepares a fresh sandbox, so no state carries over from the previous run. */
  reset(): void {
    this.close();
    this.pool.prepare();
  }

  /**
   * Enforces the time limit while a command runs. `onStuck` is called if the simulation itself
   * hangs.
   */
  startWatchdog(onStuck: () => void): void {
    this.watchdog = new Watchdog(this.status, { test: this.timeLimitMs }, (exceeded) =>
      this.onTimeout(exceeded, onStuck),
    );
    this.watchdog.track(this.sandbox.process);
  }

  stopWatchdog(): void {
    this.watchdog?.stop();
    this.watchdog = undefined;
  }

  onSandboxReady(): void {
    this.sandbox.markReady();
    this.watchdog?.track(this.sandbox.process);
  }

  handleRequest(request: ThreadRequest): Promise<ThreadResponses[ThreadRequest['method']]> {
    return this.sandbox.handleRequest(request, this.files, (failed) => this.nextSandbox(failed));
  }

  /**
   * Maps a stack trace to the learner's source, such as `etcd/mvcc-store.ts, line 12`. Returns null
   * if it has no learner frames.
   */
  formatLocation(stack: string): string | null {
    const location = this.files.locate(stack);
    return location && t('{file}, line {line}', { file: location.file, line: location.line });
  }

  kill(): void {
    this.sandbox.kill();
  }

  /** Discards the sandbox. Only call it when the simulation thread isn't blocked on it. */
  close(): void {
    this.stopWatchdog();
    this.sandbox.close();
  }

  /**
   * A run gets only one sandbox. The part's state is lost with it, so the run can't continue in
   * another.
   */
  private nextSandbox(previousFailed: boolean): ThreadResponses['sandbox'] {
    if (this.sandbox.process && !previousFailed)
      return { unavailable: 'over', message: 'the process has exited' };
    return this.sandbox.next(previousFailed);
  }

  private onTimeout(exceeded: TimeoutKind, onStuck: () => void): void {
    if (exceeded === 'stuck') onStuck();
    else
      this.sandbox.kill({ reason: exceeded === 'starved' ? 'starved' : 'timed-out', detail: '' });
  }
}
