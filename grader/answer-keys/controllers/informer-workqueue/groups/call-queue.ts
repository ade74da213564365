import { expect } from 'vitest';
import { RateLimitingQueue } from '#exercise/controllers/informer-workqueue';
import { type BatchStep, batchAll, callAll } from '#suite';
import { type QueueCall, QueueModel } from '../queue-model.ts';
import { createFrozenClock } from './harness.ts';

/** Makes the calls in one round trip to the sandbox and returns their results. */
export function callQueue(queue: RateLimitingQueue, ...calls: readonly QueueCall[]): unknown[] {
  return callAll(calls.map(([method, ...args]) => ({ on: queue, method, args })));
}

/**
 * Makes the calls and checks the results of the last `expected.length` of them in order, so that a
 * failure's call log ends at the wrong result.
 */
export function expectResults(
  queue: RateLimitingQueue,
  calls: readonly QueueCall[],
  expected: readonly unknown[],
  message: string,
): void {
  const results = callQueue(queue, ...calls);
  for (const [i, expectedResult] of expected.entries()) {
    const index = calls.length - expected.length + i;
    if (Object.is(results[index], expectedResult)) continue;
    expect(
      results[index],
      `${message}. Compared: the result of the last ${formatCall(calls[index]!)}`,
    ).toEqual(expectedResult);
  }
}

/** Returns the results that the model produces for these calls on a new queue. */
export function getModelResults(calls: readonly QueueCall[]): unknown[] {
  const model = new QueueModel();
  return calls.map((each) => model.run(each));
}

/**
 * Runs each case on a new queue, all in one round trip. Returns the cases that had a wrong result
 * or threw.
 */
export function findFailingCases(cases: readonly QueueCall[][]): QueueCall[][] {
  const clock = createFrozenClock();
  const steps: BatchStep[] = [];
  const starts = cases.map((calls) => {
    const on = steps.push({ new: RateLimitingQueue, args: [clock] }) - 1;
    steps.push(...calls.map(([method, ...args]) => ({ on, method, args })));
    return on + 1;
  });
  const outcomes = batchAll(steps);
  return cases.filter((calls, i) =>
    getModelResults(calls).some((expectedResult, index) => {
      const outcome = outcomes[starts[i]! + index]!;
      return 'error' in outcome || outcome.value !== expectedResult;
    }),
  );
}

function formatCall([method, key]: QueueCall): string {
  return `${method}(${key === undefined ? '' : `"${key}"`})`;
}
