import type { ChannelDescriptors } from '../boundary/frame.ts';
import type { SandboxLoss } from '../boundary/loss-errors.ts';
import { setProcessTimeout } from '../sandbox/process-timeout.ts';
import type { SandboxPool } from '../sandbox/sandbox-pool.ts';
import type { SandboxProcess } from '../sandbox/sandbox-process.ts';
import { findStartError } from '../sandbox/start-error.ts';
import { classifyExit } from './classify-exit.ts';
import type { Submission } from './submission/submission.ts';
import type { SandboxRejection, ThreadRequest, ThreadResponses } from './thread/protocol.ts';

/** No learner code runs during startup, so this isn't part of the test's time limit. */
const startTimeoutMs = 20_000;
/**
 * How many consecutive start failures are allowed before falling back to weaker isolation, if there
 * is any.
 */
const maxStartAttempts = 3;
/** How long a process may keep running after its channel closes. */
const lingerMs = 300;

/**
 * Tracks, on the main thread, the sandbox that one learner's code is running in, and replaces it
 * from the pool when needed.
 */
export class CurrentSandbox {
  private sandbox: SandboxProcess | undefined;
  private killReason: SandboxLoss | Promise<SandboxLoss> | undefined;
  private failedStarts = 0;
  private startTimer: NodeJS.Timeout | undefined;
  /** True if any of its sandboxes had run other files before. */
  private wasReused = false;
  private tainted = false;

  /** Pass `owner` to allow reusing a sandbox that has run the same owner's files. */
  constructor(
    private readonly pool: SandboxPool,
    private readonly owner?: string,
  ) {}

  /**
   * True if a reused sandbox was lost. An earlier file may have caused that, so the result can't be
   * trusted.
   */
  get isTainted(): boolean {
    return this.tainted;
  }

  /** Records that a sandbox was lost in this grading. */
  recordLoss(): void {
    this.tainted ||= this.wasReused;
  }

  get process(): SandboxProcess | null {
    return this.sandbox ?? null;
  }

  /**
   * Replaces the sandbox with a new one. `previousFailed` means that the current one failed to
   * start.
   */
  next(previousFailed: boolean): ChannelDescriptors | SandboxRejection {
    if (this.sandbox && !previousFailed) this.recordLoss();
    this.close();
    if (this.tainted) return { unavailable: 'over', message: 'grading is restarting' };
    if (previousFailed && !this.mayRetry())
      return createUnavailableRejection(findStartError()?.message ?? startFailureMessage);
    try {
      const sandbox = this.pool.take(this.owner);
      this.sandbox = sandbox;
      this.wasReused ||= this.pool.isReused(sandbox);
      this.startTimer = setTimeout(() => sandbox.kill(), startTimeoutMs);
      return sandbox.descriptors;
    } catch (error) {
      return createUnavailableRejection((error as Error).message);
    }
  }

  /**
   * Handles a request from the thread that calls the learner's code. `next` provides a new sandbox,
   * if one is allowed.
   */
  async handleRequest(
    request: ThreadRequest,
    files: Pick<Submission, 'importModule'>,
    next: (previousFailed: boolean) => ThreadResponses['sandbox'],
  ): Promise<ThreadResponses[ThreadRequest['method']]> {
    switch (request.method) {
      case 'sandbox':
        return next(request.previousFailed);
      case 'why-lost':
        return this.getLoss();
      case 'module':
        return files.importModule(request.from, request.specifier);
    }
  }

  /** Records that the sandbox has started successfully. */
  markReady(): void {
    clearTimeout(this.startTimer);
    this.failedStarts = 0;
  }

  /** Kills the sandbox. Only the first reason is recorded. */
  kill(reason?: SandboxLoss): void {
    this.killReason ??= reason;
    this.sandbox?.kill();
  }

  /** Kills a sandbox that took too long, after capturing its stack. */
  stop(reason: SandboxLoss): void {
    this.killReason ??= this.sandbox ? captureStackAndKill(this.sandbox, reason) : reason;
  }

  /**
   * Returns why the sandbox is gone. Its channel is closed, so its process should be exiting. It's
   * killed if it lingers.
   */
  private async getLoss(): Promise<SandboxLoss> {
    const { sandbox } = this;
    if (this.killReason) return this.killReason;
    if (!sandbox) return classifyExit({ code: null, signal: null });
    const cancelKill = setProcessTimeout(sandbox.pid, lingerMs, () => sandbox.kill());
    const exit = await sandbox.exited;
    cancelKill();
    return classifyExit(exit);
  }

  /**
   * Discards the sandbox, or returns it to the pool if it's reusable. Call this only when the
   * thread is no longer waiting on it.
   */
  close(isReusable = false): void {
    clearTimeout(this.startTimer);
    if (this.sandbox && isReusable) this.pool.release(this.sandbox, this.owner);
    else if (this.sandbox) this.pool.discard(this.sandbox);
    this.sandbox = undefined;
    this.killReason = undefined;
  }

  private mayRetry(): boolean {
    this.failedStarts += 1;
    if (this.failedStarts < maxStartAttempts) return true;
    this.failedStarts = 0;
    return this.pool.fallBack();
  }
}

async function captureStackAndKill(
  sandbox: SandboxProcess,
  reason: SandboxLoss,
): Promise<SandboxLoss> {
  const stack = await sandbox.interrupt();
  sandbox.kill();
  return { ...reason, stack };
}

const startFailureMessage =
  'The sandbox failed to start on this machine.\nClose other programs, and check your resource limits:  ulimit -a';

function createUnavailableRejection(message: string): SandboxRejection {
  return { unavailable: 'no-box', message };
}
