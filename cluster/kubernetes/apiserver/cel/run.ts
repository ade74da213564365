import { isCelList, isCelMap } from '@bufbuild/cel';
import type { Authorize, Budget, FindMatches, Values } from './cel.ts';

/** The evaluation that goes on. Functions have no other way to know of it, and there is never more than one. */
let running: Values | undefined;

/** The message for an expression that makes too much work. */
export const tooExpensive = 'operation cancelled: actual cost limit exceeded';

/** Calls `evaluate`, and lets functions know for whom. Throws Error if the budget does not suffice. */
export function run<T>(values: Values, evaluate: () => T): T {
  const before = running;
  running = values;
  try {
    const result = evaluate();
    // `false && x` forgets that `x` was too much.
    if (values.budget.left < 0) throw new Error(tooExpensive);
    return result;
  } finally {
    running = before;
  }
}

/** Takes some work off the budget. Throws Error when nothing is left. */
export function spend(work: number): void {
  const budget: Budget | undefined = running?.budget;
  if (!budget) return;
  budget.left -= work;
  if (budget.left < 0) throw new Error(tooExpensive);
}

/** What a look at a value costs: long texts and lists cost more. */
export function costOf(value: unknown): number {
  if (typeof value === 'string') return 1 + value.length / 10;
  return 1 + (isCelList(value) || isCelMap(value) ? value.size / 10 : 0);
}

/** The same for one who looks at all that is in it. It looks at no more than the budget allows. */
export function wholeCostOf(value: unknown): number {
  let cost = 0;
  const most = running?.budget.left ?? 0;
  const add = (each: unknown) => {
    cost += costOf(each);
    if (cost > most) return;
    if (isCelList(each)) for (const item of each) add(item);
    else if (isCelMap(each)) for (const [, item] of each) add(item);
  };
  add(value);
  return cost;
}

/** All places in a text that fit a pattern, or the first ones. */
export const findNow: FindMatches = (...asked) => running?.findMatches?.(...asked) ?? [];

export const authorizeNow: Authorize = (asked) => {
  if (running?.authorize) return running.authorize(asked);
  throw new Error('there is nobody to ask who may do what');
};
