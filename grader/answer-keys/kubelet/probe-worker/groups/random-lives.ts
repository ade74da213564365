import type { ProbeType } from 'course/kit';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { ProbeWorker } from '#exercise/kubelet/probe-worker';
import { attachCalls, batchAll } from '#suite';
import { type Life, life, lifeOf, told } from '../lives.ts';
import { type Believed, believed, type Round } from '../model.ts';
import { containerWith } from '../pods.ts';
import { types, valuesOf } from './set-up.ts';

/** Lives in which two rules meet. Each is lived by all three workers, with thresholds of 2. */
const meetings: Readonly<Record<string, Life['events']>> = {
  "doesn't treat the initial result as final (rules 1, 2 and 10)": [
    'answers',
    'starts up',
    'fails',
    'answers',
    'answers',
    'fails',
    'fails',
  ],
  "doesn't go on hold because a container stopped (rules 7 and 10)": [
    'crashes',
    'answers',
    'starts up',
    'crashes',
    'answers',
    'answers',
  ],
  'keeps a final result when the container stops or the Pod is deleted (rules 9 and 11)': [
    'answers',
    'answers',
    'crashes',
    'is deleted',
    'crashes',
  ],
  'starts a new streak for the next container after every hold (rule 11)': [
    'answers',
    'answers',
    'is replaced',
    'answers',
    'is replaced',
    'fails',
    'fails',
    'is replaced',
  ],
  "doesn't end a streak or go on hold when a tick has no answer (rules 3 and 10)": [
    'fails',
    'breaks',
    'starts up',
    'fails',
    'breaks',
    'fails',
    'answers',
  ],
  'keeps a result for a Pod that is deleted or finished (rules 6 and 9)': [
    'starts up',
    'fails',
    'fails',
    'is deleted',
    'is replaced',
    'ends',
  ],
};

/** Finds what the cases of the other tests have missed. */
export function randomLifeTest(): void {
  for (const [name, events] of Object.entries(meetings))
    it(name, () => {
      for (const type of types)
        for (const [delay, isSidecar] of [
          [0, false],
          [15, true],
        ] as const) {
          const one = lifeOf({
            type,
            success: 2,
            failure: 2,
            delay,
            never: isSidecar,
            isSidecar,
            events,
          });
          attachCalls(() => [`One tick every 10 seconds for ${told(one)}`]);
          checkLife(one);
        }
    });

  it('follows the rules on every tick of random container lifecycles (rules 1 to 11)', () => {
    fc.assert(fc.property(life, checkLife), { numRuns: 150 });
  });
}

function checkLife(one: Life): void {
  const probe = {
    successThreshold: one.success,
    failureThreshold: one.failure,
    initialDelaySeconds: one.delay,
  };
  const more = one.isSidecar ? ({ restartPolicy: 'Always' } as const) : {};
  const container = containerWith(one.type, probe, more);
  // The rules leave open whether a new container ends the row without a hold. A worker must keep to one of both ways.
  const readings = [true, false].map((forgets) => believed(one, one.rounds, forgets));
  const rounds = one.rounds.slice(0, readings[0]!.length);
  const seen = played(one.type, container, rounds);
  const differ = readings.map((reading) => firstDifference(seen, reading));
  if (differ.includes(-1)) return;
  const i = Math.max(...differ);
  const { rule, ...expected } = readings[differ.indexOf(i)]![i]!;
  expect(seen[i], `Round ${i + 1} (${one.events[i]}), ${rule}`).toEqual(expected);
}

/** The first round in which something else was seen than expected; -1 if there is none. */
function firstDifference(seen: readonly Believed[], expected: readonly Believed[]): number {
  return seen.findIndex(({ goesOn, asked, result }, i) => {
    const other = expected[i];
    return goesOn !== other?.goesOn || asked !== other.asked || result !== other.result;
  });
}

/** What a worker does in these rounds, in one crossing. */
function played(
  type: ProbeType,
  container: ReturnType<typeof containerWith>,
  rounds: readonly Round[],
): Believed[] {
  const asked = rounds.map(() => false);
  const steps = rounds.flatMap(({ pod, now, answer }, i) => {
    const ask = () => {
      asked[i] = true;
      if (answer === null) throw new Error('no answer');
      return answer;
    };
    return [
      { on: 0, method: 'tick', args: [pod, now, ask] },
      { on: 0, get: 'result' },
    ];
  });
  const [, ...values] = valuesOf(
    batchAll([{ new: ProbeWorker, args: [type, container] }, ...steps]),
  );
  return rounds.map((_, i) => ({
    goesOn: values[2 * i] as boolean,
    asked: asked[i]!,
    result: values[2 * i + 1] as Believed['result'],
  }));
}
