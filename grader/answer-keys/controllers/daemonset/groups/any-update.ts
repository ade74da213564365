import fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { type DaemonPod, podsToReplace } from '#exercise/controllers/daemonset';
import { oneOf } from '#lifelike';
import { podsToReplace as replaceRightly } from '#reference/controllers/daemonset';
import { callAll } from '#suite';
import { describeDaemonPod } from '../describe.ts';
import { namesOf, pod } from '../objects.ts';

type Update = readonly [pods: readonly DaemonPod[], maxUnavailable: number];

/** Most Pods are available. One that is leaving is not, and does not count as old any more. */
const daemon = fc
  .record({
    state: oneOf([...Array<string>(8).fill('ready'), 'crashes', 'Pending', 'Unknown', 'leaving']),
    isFromOldTemplate: fc.boolean(),
  })
  .map(({ state, isFromOldTemplate }) => {
    const isLeaving = state === 'leaving';
    const phase = state === 'Pending' || state === 'Unknown' ? state : 'Running';
    const isOld = isFromOldTemplate && !isLeaving;
    return { facts: { phase, isLeaving }, isOld, isAvailable: state === 'ready' };
  });

const update: fc.Arbitrary<Update> = fc.tuple(
  fc.array(daemon, { maxLength: 12 }).map((all) =>
    all.map(({ facts, ...rest }, i) => ({
      pod: pod(`p${i}`, { on: `n${i}`, ...facts }),
      ...rest,
    })),
  ),
  oneOf([1, 1, 2, 3, 10]),
);

const updates = casesOf(update, 80).map((cases) =>
  Object.assign(cases, { [fc.toStringMethod]: () => cases.map(tell).join('\n') }),
);

function tell([pods, maxUnavailable]: Update): string {
  return [`maxUnavailable is ${maxUnavailable}`, ...pods.map(describeDaemonPod)].join('\n');
}

/** The Pods that are replaced, for Pods of all kinds. */
export function replaceAnyPods(): void {
  it('replaces the right Pods in random updates (rules 13 and 14)', () => {
    fc.assert(fc.property(updates, checkUpdates), { numRuns: 1 });
  });
}

function checkUpdates(cases: readonly Update[]): void {
  const answers = callAll(cases.map((args) => ({ on: podsToReplace, args })));
  for (const [i, [pods, most]] of cases.entries()) {
    const replaced = answers[i] as ReturnType<typeof podsToReplace>;
    expect(namesOf(replaced)).toEqual(namesOf(replaceRightly(pods, most)));
  }
}
