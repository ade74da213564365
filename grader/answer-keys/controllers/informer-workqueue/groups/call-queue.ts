import { expect } from 'vitest';
import { RateLimitingQueue } from '#exercise/controllers/informer-workqueue';
import { type BatchStep, batchAll, callAll } from '#suite';
import { type QueueCall, QueueModel } from '../queue-model.ts';
import { makeStillClock } from './make-parts.ts';

/** Makes these calls in one crossing; gives what each gave. */
export function call(queue: RateLimitingQueue, ...calls: readonly QueueCall[]): unknown[] {
  return callAll(calls.map(([method, ...args]) => ({ on: queue, method, args })));
}

/** Makes the calls and compares the answers of the last ones in turn, so that the calls of a failure end with the wrong one. */
export function expectAnswers(
  queue: RateLimitingQueue,
  calls: readonly QueueCall[],
  expected: readonly unknown[],
  why: string,
): void {
  const answers = call(queue, ...calls);
  for (const [i, wanted] of expected.entries()) {
    const at = calls.length - expected.length + i;
    if (Object.is(answers[at], wanted)) continue;
    const after = at > 0 ? ` after ${asCode(calls[at - 1]!)}` : '';
    const which = `the last call below, ${asCode(calls[at]!)}${after}`;
    expect(answers[at], `${why}: ${which}, returned the wrong value`).toEqual(wanted);
  }
}

/** What a new queue must answer to these calls. */
export function listModelAnswers(calls: readonly QueueCall[]): unknown[] {
  const model = new QueueModel();
  return calls.map((each) => model.run(each));
}

/** Makes the calls of each case on a new queue, all in one crossing. Gives the cases with a wrong answer or an error. */
export function findWrongCases(cases: readonly QueueCall[][]): QueueCall[][] {
  const clock = makeStillClock();
  const steps: BatchStep[] = [];
  const starts = cases.map((calls) => {
    const on = steps.push({ new: RateLimitingQueue, args: [clock] }) - 1;
    steps.push(...calls.map(([method, ...args]) => ({ on, method, args })));
    return on + 1;
  });
  const outcomes = batchAll(steps);
  return cases.filter((calls, i) =>
    listModelAnswers(calls).some((wanted, at) => {
      const outcome = outcomes[starts[i]! + at]!;
      return 'error' in outcome || outcome.value !== wanted;
    }),
  );
}

function asCode([method, key]: QueueCall): string {
  return `${method}(${key === undefined ? '' : `"${key}"`})`;
}
