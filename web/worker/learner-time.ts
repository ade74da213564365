import { createWorkMeter, type SandboxLoss } from '../../grader/browser.ts';
import { restoreFileNames } from './compile-script.ts';
import { postToPage } from './post-to-page.ts';
import type { WorkerResult } from './protocol.ts';

const now = performance.now.bind(performance);
const measureWork = createWorkMeter(now);
const heartbeatIntervalMs = 200;
const iterationsPerCheck = 16;
const spinStepMs = 100;

/** Null if the running code is charged to no one, and undefined between calls of `charge`. */
let charged: LearnerTime | null | undefined;
let lastCheckedAt = 0;
let lastHeartbeatAt = 0;
let iterations = 0;

/**
 * Tracks how much time the learner's code has used. Browsers don't expose CPU time, so it's
 * estimated by a `WorkMeter`.
 */
export class LearnerTime {
  /** Set when the current sandbox must stop, with the reason. */
  loss: SandboxLoss | undefined;
  /** The time charged in all tests so far. */
  usedMs = 0;
  private testMs = 0;

  constructor(private readonly timeLimitMs: number) {}

  startTest(): void {
    this.testMs = 0;
  }

  add(ms: number): void {
    this.testMs += ms;
    this.usedMs += ms;
    if (this.loss || this.testMs < this.timeLimitMs) return;
    const stack = restoreFileNames(new Error().stack ?? '');
    this.loss = { reason: 'timed-out', detail: '', stack };
  }
}

/** Runs `work` and charges its time to `time`, or to no one if that's null. */
export function charge<T>(time: LearnerTime | null, work: () => T): T {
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
 * can't keep the loop going. It also throws between calls, where only a promise callback can be
 * running: no test would pay for that loop, and a sandbox never runs one.
 */
export function guardLoop(): void {
  iterations += 1;
  if (iterations % iterationsPerCheck === 0) checkClock();
  if (charged === undefined || charged?.loss) throw new Error('out of time');
}

/** Keeps this worker busy until it has done `workMs` of work. */
export function spin(workMs: number): WorkerResult {
  const measure = createWorkMeter(now, 1);
  for (let doneMs = 0; doneMs < workMs;) doneMs += measure(spinStepMs);
  return { type: 'spun' };
}

function checkClock(): void {
  let timestamp = now();
  const workMs = charged ? measureWork(timestamp - lastCheckedAt) : 0;
  if (workMs > 0) {
    charged!.add(workMs);
    // The meter's own time isn't the learner's.
    timestamp = now();
  }
  lastCheckedAt = timestamp;
  if (timestamp - lastHeartbeatAt < heartbeatIntervalMs) return;
  lastHeartbeatAt = timestamp;
  postToPage({ type: 'alive' });
}
