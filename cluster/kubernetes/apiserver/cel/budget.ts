import type { Authorize, EvaluationInput } from './cel.ts';

/** The inputs of the evaluation in progress. CEL functions have no other way to reach them. */
let current: EvaluationInput | undefined;

const costLimitMessage = 'operation cancelled: actual cost limit exceeded';

/**
 * Calls `evaluate` with `values` as the current evaluation, so that CEL functions can use its
 * budget and authorizer.
 */
export function withEvaluation<T>(values: EvaluationInput, evaluate: () => T): T {
  const previous = current;
  current = values;
  try {
    return evaluate();
  } finally {
    current = previous;
  }
}

/** Charges a cost to the current budget. Throws once the budget is exhausted. */
export function spend(cost: number): void {
  if (!current) return;
  current.budget.left -= cost;
  if (current.budget.left < 0) throw new Error(costLimitMessage);
}

/** Returns the cost of traversing a value, which grows with the length of strings and lists. */
export function traversalCost(value: unknown): number {
  const hasLength =
    typeof value === 'string' || Array.isArray(value) || value instanceof Uint8Array;
  return hasLength ? value.length / 10 : 0;
}

export const authorizeCurrent: Authorize = (check) => {
  if (current?.authorize) return current.authorize(check);
  throw new Error('no authorizer is available');
};
