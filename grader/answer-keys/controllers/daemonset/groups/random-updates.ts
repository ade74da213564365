import * as fc from 'fast-check';
import { it } from 'vitest';
import { casesOf } from '#cases';
import { type DaemonPod, podsToReplace } from '#exercise/controllers/daemonset';
import { oneOf } from '#lifelike';
import { podsToReplace as referencePodsToReplace } from '#reference/controllers/daemonset';
import { callAll } from '#suite';
import { compareReplaced } from '../compare-results.ts';
import { describeDaemonPod } from '../describe.ts';
import { pod, sortedNames } from '../objects.ts';

type Update = readonly [pods: readonly DaemonPod[], maxUnavailable: number];

/** Most Pods are available. A terminating Pod is unavailable and no longer counts as old. */
const podState = fc
  .record({
    state: oneOf([...Array<string>(8).fill('ready'), 'crashes', 'Pending', 'Unknown', 'leaving']),
    isFromOldTemplate: fc.boolean(),
  })
  .map(({ state, isFromOldTemplate }) => {
    const isLeaving = state === 'leaving';
    const phase = state === 'Pending' || state === 'Unknown' ? state : 'Running';
    const isOld = isFromOldTemplate && !isLeaving;
    return { options: { phase, isLeaving }, isOld, isAvailable: state === 'ready' };
  });

const update: fc.Arbitrary<Update> = fc.tuple(
  fc.array(podState, { maxLength: 12 }).map((states) =>
    states.map(({ options, ...rest }, i) => ({
      pod: pod(`p${i}`, { on: `n${i}`, ...options }),
      ...rest,
    })),
  ),
  oneOf([1, 1, 2, 3, 10]),
);

const updates = casesOf(update, 80).map((cases) =>
  Object.assign(cases, { [fc.toStringMethod]: () => cases.map(describeUpdate).join('\n') }),
);

function describeUpdate([pods, maxUnavailable]: Update): string {
  return [`maxUnavailable is ${maxUnavailable}`, ...pods.map(describeDaemonPod)].join('\n');
}

/** Compares `podsToReplace` with the reference solution on random Pods. */
export function testRandomUpdates(): void {
  it('replaces the right Pods in random updates (rules 13 and 14)', async () => {
    await fc.assert(fc.property(updates, checkUpdates), { numRuns: 1 });
  });
}

function checkUpdates(cases: readonly Update[]): void {
  const results = callAll(cases.map((args) => ({ on: podsToReplace, args })));
  for (const [i, [pods, maxUnavailable]] of cases.entries()) {
    const replaced = results[i] as ReturnType<typeof podsToReplace>;
    compareReplaced(
      pods,
      maxUnavailable,
      replaced,
      sortedNames(referencePodsToReplace(pods, maxUnavailable)),
    );
  }
}
