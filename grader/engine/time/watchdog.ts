import { CpuEstimator } from '../../sandbox/cpu-estimator.ts';
import { isThreadAsleep, ProcessTree } from '../../sandbox/process-tree.ts';
import type { SandboxProcess } from '../../sandbox/sandbox-process.ts';
import type { ThreadStatus } from '../thread/thread-status.ts';
import { sampleIntervalMs, TimeBudget, type TimeLimits, type TimeoutKind } from './time-budget.ts';

/**
 * Enforces each test's time limit. It samples from the main thread, which never blocks on the
 * learner's code.
 */
export class Watchdog {
  private readonly budget: TimeBudget;
  private readonly timer: NodeJS.Timeout;
  private lastSampleAt = performance.now();
  private tree: ProcessTree | null = null;
  private readonly estimator = new CpuEstimator();
  private lastWaitCount = -1;

  constructor(
    private readonly status: ThreadStatus,
    limits: TimeLimits,
    private readonly onTimeout: (exceeded: TimeoutKind) => void,
  ) {
    this.budget = new TimeBudget(limits);
    status.usedMs = 0;
    this.timer = setInterval(() => this.sample(), sampleIntervalMs);
  }

  /** Sets the sandbox whose time is charged from now on. Pass null while no sandbox is ready. */
  track(sandbox: SandboxProcess | null): void {
    this.tree = sandbox?.pid === undefined ? null : new ProcessTree(sandbox.pid);
  }

  stop(): void {
    clearInterval(this.timer);
    this.estimator.stop();
  }

  private sample(): void {
    const now = performance.now();
    const elapsedMs = now - this.lastSampleAt;
    this.lastSampleAt = now;
    const times = this.tree?.sample() ?? null;
    const waiting = this.tree !== null && this.status.waiting;
    const estimatedMs = this.estimateCpuMs(waiting && times === null);
    const exceeded = this.budget.record({
      elapsedMs,
      test: this.status.testCount,
      waiting,
      cpuMs: times?.cpuMs ?? Math.min(estimatedMs, elapsedMs),
      asleep: times?.asleep === true && isThreadAsleep(this.status.threadId),
    });
    this.status.usedMs = this.budget.usedMs;
    if (exceeded) this.onTimeout(exceeded);
  }

  /**
   * Estimates the sandbox's CPU time when the kernel doesn't report it. While the suite and the
   * sandbox take turns, the suite's own CPU time is the estimate, because a busy machine slows both
   * down alike. During a single long call, the estimator runs alongside instead.
   */
  private estimateCpuMs(isNeeded: boolean): number {
    const { waitCount } = this.status;
    if (isNeeded && waitCount === this.lastWaitCount) this.estimator.spin();
    else this.estimator.stop();
    this.lastWaitCount = waitCount;
    const usedMs = this.estimator.sample();
    return isNeeded ? usedMs : 0;
  }
}
