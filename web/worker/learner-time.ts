import type { SandboxLoss } from '../../grader/browser.ts';
import { say } from './say.ts';

const now = performance.now.bind(performance);
/** A longer gap between two looks at the clock says that the computer slept. */
const longestMs = 1000;
const aliveEveryMs = 200;
const turnsPerLook = 64;

let charged: LearnerTime | undefined;
let lookedAt = 0;
let saidAt = 0;
let turns = 0;

/** The time of the learner's code, by the clock on the wall: a browser tells no other. */
export class LearnerTime {
  /** Why the present box has to end. */
  loss: SandboxLoss | undefined;
  private test = 0;
  private total = 0;

  constructor(private readonly limits: { readonly test: number; readonly total: number }) {}

  get isUsedUp(): boolean {
    return this.total >= this.limits.total;
  }

  startTest(): void {
    this.test = 0;
  }

  add(ms: number): void {
    this.test += ms;
    this.total += ms;
    if (this.test < this.limits.test && !this.isUsedUp) return;
    const detail = this.isUsedUp ? 'all tests together' : '';
    this.loss ??= { reason: 'timed-out', detail, stack: new Error().stack ?? '' };
  }
}

/** Does work whose time is charged to a learner's code, or to nobody. */
export function charge<T>(time: LearnerTime | undefined, work: () => T): T {
  const before = charged;
  look();
  charged = time;
  try {
    return work();
  } finally {
    try {
      look();
    } finally {
      // Also where the stack is full.
      charged = before;
    }
  }
}

/** Called in each turn of a learner's loop. Once the time is over it throws in each, so that no `catch` keeps a loop going. */
export function guardLoop(): void {
  turns += 1;
  if (turns % turnsPerLook === 0) look();
  if (charged?.loss) throw new Error('out of time');
}

function look(): void {
  const at = now();
  charged?.add(Math.min(at - lookedAt, longestMs));
  lookedAt = at;
  if (at - saidAt < aliveEveryMs) return;
  saidAt = at;
  say({ type: 'alive' });
}
