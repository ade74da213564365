import * as fc from 'fast-check';
import { anyRounds, type Round } from './rounds.ts';

/**
 * A random history, in which `days` holds the rounds. When it fails, the learner sees a log of what
 * happened rather than the generated data.
 */
class History {
  private done: readonly string[] = [];

  constructor(readonly days: readonly Round[]) {}

  /** Sets the log to print for this history. The caller keeps appending to it. */
  setLog(log: readonly string[]): void {
    this.done = log;
  }

  [fc.toStringMethod](): string {
    return this.done.map((line) => `  ${line}`).join('\n');
  }
}

/**
 * Limits shrinking after a failure, because each attempt costs about thirty calls and most gain
 * little.
 */
const maxShrinks = 40;

/** Random histories that print as the calls and writes they caused. */
export const histories = fc.limitShrink(
  anyRounds.map((rounds) => new History(rounds)),
  maxShrinks,
);
