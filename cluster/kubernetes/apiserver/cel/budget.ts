import type { Authorize, Values } from './cel.ts';

/** The evaluation that goes on. Functions have no other way to know of it. */
let running: Values | undefined;

const tooExpensive = 'operation cancelled: actual cost limit exceeded';

/** Calls `evaluate`, and lets functions know for whom. */
export function run<T>(values: Values, evaluate: () => T): T {
  const before = running;
  running = values;
  try {
    return evaluate();
  } finally {
    running = before;
  }
}

/** Takes some work off the budget. Throws Error when nothing is left. */
export function spend(work: number): void {
  if (!running) return;
  running.budget.left -= work;
  if (running.budget.left < 0) throw new Error(tooExpensive);
}

/** What a look at a value costs: long texts and lists cost more. */
export function costOf(value: unknown): number {
  const isLong = typeof value === 'string' || Array.isArray(value) || value instanceof Uint8Array;
  return isLong ? value.length / 10 : 0;
}

export const authorizeNow: Authorize = (asked) => {
  if (running?.authorize) return running.authorize(asked);
  throw new Error('no authorizer is available');
};
