import { slowStart } from 'course/kit';
import { describe, expect, it } from 'vitest';

describe('slowStart', () => {
  /** Creates a function that counts its calls and throws on the given ones (1-based). */
  function workFailingAt(...calls: number[]) {
    let callCount = 0;
    const work = () => {
      callCount += 1;
      if (calls.includes(callCount)) throw new Error(`call ${callCount}`);
    };
    return { work, callCount: () => callCount };
  }

  it('makes every call when none fails', () => {
    for (const count of [0, 1, 10]) {
      const { work, callCount } = workFailingAt();
      const { done, error } = slowStart(count, work);
      expect([done, error, callCount()], `${count} calls`).toEqual([count, undefined, count]);
    }
  });

  it('runs batches of 1, 2, 4, 8 and starts no new batch after a failure', () => {
    const expected = [
      [1, 1, 0],
      [2, 3, 2],
      [3, 3, 2],
      [4, 7, 6],
      [7, 7, 6],
      [8, 15, 14],
      [16, 20, 19],
    ];
    for (const [failingCall, calls, successes] of expected) {
      const { work, callCount } = workFailingAt(failingCall!);
      const { done, error } = slowStart(20, work);
      expect(
        [callCount(), done, (error as Error).message],
        `20 wanted, call ${failingCall} fails`,
      ).toEqual([calls, successes, `call ${failingCall}`]);
    }
  });

  it('returns the first of several errors', () => {
    const { work, callCount } = workFailingAt(5, 7);
    const { done, error } = slowStart(10, work);
    expect([callCount(), done, (error as Error).message]).toEqual([7, 5, 'call 5']);
  });
});
