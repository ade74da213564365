import fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { ScaleDownWindow } from '#exercise/addons/horizontal-pod-autoscaler';
import { oneOf } from '#lifelike';
import * as reference from '#reference/addons/horizontal-pod-autoscaler';
import { attachCalls, type BatchStep, callAll } from '#suite';
import { minute } from '../objects.ts';

const windowMs = 5 * minute;

interface Life {
  readonly current: number;
  /** When the controller started, in milliseconds since 1970. */
  readonly start: number;
  /** Each some time after the one before. */
  readonly wishes: readonly (readonly [wanted: number, later: number])[];
}

const anyNumber = oneOf([1, 2, 9, 10, 11, 100]);
const anyLife: fc.Arbitrary<Life> = fc.record({
  current: anyNumber,
  start: oneOf([0, 2 ** 31 - 2 * minute, Date.UTC(2026, 0), 415 * 2 ** 32 - 2 * minute]),
  wishes: fc.array(fc.tuple(anyNumber, oneOf([15_000, minute, windowMs, windowMs + 1])), {
    minLength: 1,
    maxLength: 20,
  }),
});

/** Windows as controllers use them: for months, and at today's date (rules 10 and 11). */
export function testAnyWishes(): void {
  it('handles random recommendations at random times', () => {
    const property = fc.property(casesOf(anyLife, 30), (lives) => {
      for (const [i, answers] of highestOf(lives).entries()) {
        const model = new reference.ScaleDownWindow(lives[i]!.current, lives[i]!.start);
        const expected = callsOf(lives[i]!).map((args) => model.highest(...args));
        expect(answers, 'rules 10 and 11: the result of each call to highest').toEqual(expected);
      }
    });
    fc.assert(property, { numRuns: 1 });
  });

  it('discards expired recommendations', () => {
    let looks = 0;
    // A number that notices when it is used.
    const longAgo = { valueOf: () => ++looks && minute };
    const window = new ScaleDownWindow(1, 0);
    const ask = (wanted: number, ...times: unknown[]) =>
      callAll(
        times.map((now) => ({ on: window, method: 'highest', args: [wanted, now, windowMs] })),
      );
    attachCalls(() => [
      `highest(8, ${minute}, ${windowMs})`,
      `highest(2, now, ${windowMs})  // 500 times in the next two hours`,
    ]);
    ask(8, longAgo);
    ask(2, ...Array.from({ length: 500 }, (_, i) => 10 * minute + i * 15_000));
    looks = 0;
    ask(2, 140 * minute);
    expect(looks, 'rule 10: how many times the last call reads the 8 from two hours ago').toBe(0);
  });
}

/** The arguments of `highest`, call by call. */
function callsOf({ start, wishes }: Life): [wanted: number, now: number, windowMs: number][] {
  let now = start;
  return wishes.map(([wanted, later]) => {
    now += later;
    return [wanted, now, windowMs];
  });
}

/** What the windows answer, each life with one of its own. */
function highestOf(lives: readonly Life[]): unknown[][] {
  const steps: BatchStep[] = [];
  const begins = lives.map((life) => {
    const on = steps.push({ new: ScaleDownWindow, args: [life.current, life.start] }) - 1;
    steps.push(...callsOf(life).map((args) => ({ on, method: 'highest', args })));
    return on + 1;
  });
  const answers = callAll(steps);
  return begins.map((begin, i) => answers.slice(begin, begin + lives[i]!.wishes.length));
}
