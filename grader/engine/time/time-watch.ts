import type { BoxProcess } from '../../sandbox/box-process.ts';
import { Pacer } from '../../sandbox/pacer.ts';
import { isThreadAsleep, ProcessTree } from '../../sandbox/process-tree.ts';
import type { ThreadStatus } from '../thread/thread-status.ts';
import { lookEveryMs, TimeAccount, type TimeLimits, type TimeVerdict } from './time-account.ts';

/** Looks at a running grading from the main thread, which never waits for the learner's code. */
export class TimeWatch {
  private readonly account: TimeAccount;
  private readonly timer: NodeJS.Timeout;
  private lookedAt = performance.now();
  private tree: ProcessTree | null = null;
  private readonly pacer = new Pacer();
  private waits = -1;

  constructor(
    private readonly pulse: ThreadStatus,
    limits: TimeLimits,
    private readonly passed: (verdict: TimeVerdict) => void,
  ) {
    this.account = new TimeAccount(limits);
    this.timer = setInterval(() => this.look(), lookEveryMs);
  }

  /** The box whose time counts from now on; null while there is none, or none that is ready. */
  follow(box: BoxProcess | null): void {
    this.tree = box?.pid === undefined ? null : new ProcessTree(box.pid);
  }

  stop(): void {
    clearInterval(this.timer);
    this.pacer.rest();
  }

  private look(): void {
    const now = performance.now();
    const passedMs = now - this.lookedAt;
    this.lookedAt = now;
    const times = this.tree?.look() ?? null;
    const waiting = this.tree !== null && this.pulse.waiting;
    const estimatedMs = this.estimate(waiting && times === null);
    const verdict = this.account.enter({
      passedMs,
      test: this.pulse.testCount,
      waiting,
      cpuMs: times?.cpuMs ?? Math.min(estimatedMs, passedMs),
      asleep: times?.asleep === true && isThreadAsleep(this.pulse.threadId),
    });
    if (verdict) this.passed(verdict);
  }

  /**
   * The box's CPU time where the kernel does not tell it. While suite and box take turns, the suite's own work stands for that of
   * the box, which gets as few turns on a busy computer. During one long call, the pacer runs beside it.
   */
  private estimate(isNeeded: boolean): number {
    const { waitCount } = this.pulse;
    if (isNeeded && waitCount === this.waits) this.pacer.run();
    else this.pacer.rest();
    this.waits = waitCount;
    const usedMs = this.pacer.look();
    return isNeeded ? usedMs : 0;
  }
}
