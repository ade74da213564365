import type { SandboxLoss } from '../../grader/browser.ts';
import { restoreFileNames } from './compile-script.ts';
import { postToPage } from './post-to-page.ts';

const now = performance.now.bind(performance);
/** A longer gap between two clock reads means that the machine was asleep. */
const maxGapMs = 1000;
const heartbeatIntervalMs = 200;
const iterationsPerCheck = 64;

let charged: LearnerTime | undefined;
let lastCheckedAt = 0;
let lastHeartbeatAt = 0;
let iterations = 0;

/**
 * Tracks how much time the learner's code has used. It's wall-clock time, because browsers don't
 * expose CPU time.
 */
export class LearnerTime {
  /** Set when the current sandbox must stop, with the reason. */
  loss: SandboxLoss | undefined;
  private testMs = 0;
  private totalMs = 0;

  constructor(private readonly limits: { readonly testMs: number; readonly totalMs: number }) {}

  get isUsedUp(): boolean {
    return this.totalMs >= this.limits.totalMs;
  }

  startTest(): void {
    this.testMs = 0;
  }

  add(ms: number): void {
    this.testMs += ms;
    this.totalMs += ms;
    if (this.testMs < this.limits.testMs && !this.isUsedUp) return;
    const detail = this.isUsedUp ? 'all tests together' : '';
    this.loss ??= { reason: 'timed-out', detail, stack: restoreFileNames(new Error().stack ?? '') };
  }
}

/** Runs `work` and charges its time to `time`, or to no one if that's undefined. */
export function charge<T>(time: LearnerTime | undefined, work: () => T): T {
  const previous = charged;
  checkClock();
  charged = time;
  try {
    return work();
  } finally {
    try {
      checkClock();
    } finally {
      // Restore this even after a stack overflow.
      charged = previous;
    }
  }
}

/**
 * Called on every iteration of a learner's loop. Once time is up it throws every time, so a `catch`
 * can't keep the loop going.
 */
export function guardLoop(): void {
  iterations += 1;
  if (iterations % iterationsPerCheck === 0) checkClock();
  if (charged?.loss) throw new Error('out of time');
}

function checkClock(): void {
  const timestamp = now();
  charged?.add(Math.min(timestamp - lastCheckedAt, maxGapMs));
  lastCheckedAt = timestamp;
  if (timestamp - lastHeartbeatAt < heartbeatIntervalMs) return;
  lastHeartbeatAt = timestamp;
  postToPage({ type: 'alive' });
}
