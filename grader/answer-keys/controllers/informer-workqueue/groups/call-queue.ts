import { expect } from 'vitest';
import type { RateLimitingQueue } from '#exercise/controllers/informer-workqueue';
import { callAll } from '#suite';
import type { QueueCall } from '../queue-model.ts';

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
    expect(answers[at], `${why}: ${which}, gave the wrong answer`).toEqual(wanted);
  }
}

function asCode([method, key]: QueueCall): string {
  return `${method}(${key === undefined ? '' : `"${key}"`})`;
}
