import type { ProbeType } from 'course/kit';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { ProbeWorker } from '#exercise/kubelet/probe-worker';
import { attachCalls, batchAll } from '#suite';
import {
  anyLifecycle,
  createLifecycle,
  describeLifecycle,
  describeTick,
  type Lifecycle,
} from '../lifecycles.ts';
import { expectedObservations, type Observation, type TickInput } from '../model.ts';
import { containerWith } from '../pods.ts';
import { probeTypes, unwrapOutcomes } from './harness.ts';

/**
 * Lifecycles in which rules interact, keyed by test title. Each runs for all three probe types,
 * with thresholds of 2. There is one event per tick: `answers` is a successful probe, `fails` a
 * failed one, and `breaks` one that throws. `is deleted` and `ends` apply to the Pod.
 */
const ruleInteractions: Readonly<Record<string, Lifecycle['events']>> = {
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

/**
 * Compares the learner's probe worker with a model on fixed and random container lifecycles. After
 * each round (one tick), they must agree on whether the worker keeps going (`goesOn`), whether it
 * probed (`asked`), and its result. A worker is on hold when it has reached a final result and
 * waits for a new container.
 */
export function lifecycleModelTests(): void {
  for (const [name, events] of Object.entries(ruleInteractions))
    it(name, () => {
      for (const type of probeTypes)
        for (const [delay, isSidecar] of [
          [0, false],
          [15, true],
        ] as const) {
          const lifecycle = createLifecycle({
            type,
            success: 2,
            failure: 2,
            delay,
            never: isSidecar,
            isSidecar,
            events,
          });
          attachCalls(() => [describeLifecycle(lifecycle)]);
          checkLifecycle(lifecycle);
        }
    });

  it('follows the rules on every tick of random container lifecycles (rules 1 to 11)', async () => {
    await fc.assert(fc.property(anyLifecycle, checkLifecycle), { numRuns: 150 });
  });
}

function checkLifecycle(lifecycle: Lifecycle): void {
  const probe = {
    successThreshold: lifecycle.success,
    failureThreshold: lifecycle.failure,
    initialDelaySeconds: lifecycle.delay,
  };
  const overrides = lifecycle.isSidecar ? ({ restartPolicy: 'Always' } as const) : {};
  const container = containerWith(lifecycle.type, probe, overrides);
  // The rules leave open whether a new container resets the streak when there was no hold. Either
  // is accepted, as long as the worker is consistent.
  const interpretations = [true, false].map((resetsStreak) =>
    expectedObservations(lifecycle, lifecycle.rounds, resetsStreak),
  );
  const rounds = lifecycle.rounds.slice(0, interpretations[0]!.length);
  const actual = runWorker(lifecycle.type, container, rounds);
  const mismatchIndexes = interpretations.map((interpretation) =>
    findFirstMismatch(actual, interpretation),
  );
  if (mismatchIndexes.includes(-1)) return;
  const i = Math.max(...mismatchIndexes);
  const { rule, ...expected } = interpretations[mismatchIndexes.indexOf(i)]![i]!;
  attachCalls(() => [
    describeLifecycle({ ...lifecycle, events: lifecycle.events.slice(0, i + 1) }),
  ]);
  const rules = expected.asked && !actual[i]!.asked ? 'Rules 10 and 11' : rule;
  const label = ({ goesOn, asked, result }: Observation) => ({
    tick: goesOn,
    calledAsk: asked,
    result,
  });
  expect(
    label(actual[i]!),
    `${rules}: ${describeTick(lifecycle, i)} The ${lifecycle.type} worker ${expected.asked ? 'has to' : 'must not'} probe. Compared: what tick ${i + 1} returned, whether it called ask, and result`,
  ).toEqual(label(expected));
}

/** Returns the index of the first round that differs from the expected one, or -1. */
function findFirstMismatch(
  actual: readonly Observation[],
  expected: readonly Observation[],
): number {
  return actual.findIndex(({ goesOn, asked, result }, i) => {
    const other = expected[i];
    return goesOn !== other?.goesOn || asked !== other.asked || result !== other.result;
  });
}

/** Runs the learner's worker through the rounds in a single sandbox round trip. */
function runWorker(
  type: ProbeType,
  container: ReturnType<typeof containerWith>,
  rounds: readonly TickInput[],
): Observation[] {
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
  const [, ...values] = unwrapOutcomes(
    batchAll([{ new: ProbeWorker, args: [type, container] }, ...steps]),
  );
  return rounds.map((_, i) => ({
    goesOn: values[2 * i] as boolean,
    asked: asked[i]!,
    result: values[2 * i + 1] as Observation['result'],
  }));
}
