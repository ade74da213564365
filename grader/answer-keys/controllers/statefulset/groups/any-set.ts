import type { Pod, StatefulSet, Stored } from 'course/kit';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { planPods } from '#exercise/controllers/statefulset';
import { oneOf, withGaps } from '#lifelike';
import { planPods as planRightly } from '#reference/controllers/statefulset';
import { attachCalls, callAll, copyBack } from '#suite';
import { now, type PodState, pod, revisions, web } from '../objects.ts';
import { tellPlan, tellPod, tellSpec } from '../tell-calls.ts';
import { sorted } from './ask.ts';

/** A StatefulSet and its Pods. */
interface Situation {
  readonly set: Stored<StatefulSet>;
  readonly pods: readonly Stored<Pod>[];
}

/** States as they are in a cluster: most Pods are ready. */
const state = oneOf<PodState>([
  ...Array<PodState>(12).fill('ready'),
  ...(['starting', 'pending', 'failed', 'succeeded', 'unknown', 'ending'] as const),
]);
/** Most Pods are of the newest revision. Some others have names that begin alike, or none. */
const revision = oneOf([
  ...Array<string>(8).fill(revisions.new),
  ...[revisions.old, revisions.longer, revisions.shorter, revisions.none],
]);

const updateStrategy = fc
  .record({
    type: oneOf(['RollingUpdate', 'RollingUpdate', 'OnDelete']),
    rollingUpdate: withGaps({ partition: oneOf([0, 1, 2, 4, 10, 11]) }),
  })
  .map((both) => (both.type === 'OnDelete' ? { type: both.type } : both));

/** What became of the Pod of one ordinal. */
interface Fate {
  readonly isThere?: boolean;
  readonly state?: PodState;
  readonly revision: string;
  readonly readyForSeconds: number;
}

const readyForSeconds = oneOf([3600, 3600, 3600, 9]);
const fate: fc.Arbitrary<Fate> = fc.record({
  isThere: oneOf([...Array<boolean>(11).fill(true), false]),
  state,
  revision,
  readyForSeconds,
});
/** In half of the sets all Pods are there and ready, so that a new template has its turn. */
const calmFate: fc.Arbitrary<Fate> = fc.record({ revision, readyForSeconds });
const twelve = { minLength: 12, maxLength: 12 };

const situation: fc.Arbitrary<Situation> = fc
  .record({
    spec: withGaps({
      replicas: oneOf([0, 1, 2, 3, 12]),
      podManagementPolicy: oneOf(['OrderedReady', 'Parallel']),
      minReadySeconds: oneOf([0, 10]),
      updateStrategy,
    }),
    start: oneOf([0, 0, 1, 9, 98]),
    fates: fc.oneof(fc.array(calmFate, twelve), fc.array(fate, twelve)),
    /** Pods that are not wanted, counted from the first ordinal behind those that are. */
    surplus: fc.array(fc.tuple(oneOf([0, 1, 8, -14]), state), { maxLength: 2 }),
  })
  .map(({ spec: { replicas, ...spec }, start, fates, surplus }) => {
    const set = web(replicas, { ...spec, ...(start > 0 && { ordinals: { start } }) });
    const end = start + (replicas ?? 1);
    const wanted = fates
      .slice(0, replicas ?? 1)
      .flatMap(({ isThere = true, state, ...more }, i) => {
        return isThere ? pod(`web-${start + i}`, state, more) : [];
      });
    const others = new Map(surplus.filter(([at]) => end + at >= 0).map((each) => [each[0], each]));
    return {
      set,
      pods: [...others.values()].map(([at, state]) => pod(`web-${end + at}`, state)).concat(wanted),
    };
  });

/** Many of them, told in few words. */
const situations = casesOf(situation, 150).map((cases) =>
  Object.assign(cases, { [fc.toStringMethod]: () => cases.map(tellSituation).join('\n') }),
);

function tellSituation({ set, pods }: Situation): string {
  const told = pods.map((pod) => tellPod(pod, revisions.new)).join(', ');
  return `web.spec: ${tellSpec(set.spec)}\npods: ${told || 'none'}`;
}

/** The whole plan, for sets and Pods of all kinds. */
export function testAnySet(): void {
  it('plans correctly for random StatefulSets and Pods (rules 1 to 13)', () => {
    fc.assert(fc.property(situations, checkPlans), { numRuns: 1 });
  });

  it("doesn't modify its arguments", () => {
    const set = web(3, { updateStrategy: { type: 'RollingUpdate' } });
    const pods = ['web-2', 'web-10', 'web-0'].map((name) => pod(name));
    const { args } = copyBack(planPods, set, pods, revisions.new, now);
    const [setAfter, podsAfter] = args as [typeof set, typeof pods];
    attachCalls(() => [tellPlan(set, pods, revisions.new)]);
    expect(setAfter.spec, 'The spec belongs to the cache').toEqual(set.spec);
    expect(podsAfter, 'The Pods belong to the cache').toEqual(pods);
  });
}

function checkPlans(cases: readonly Situation[]): void {
  const argsOf = ({ set, pods }: Situation) => [set, pods, revisions.new, now] as const;
  const plans = callAll(cases.map((each) => ({ on: planPods, args: argsOf(each) })));
  for (const [i, each] of cases.entries()) {
    const plan = plans[i] as ReturnType<typeof planPods>;
    const expected = sorted(planRightly(...argsOf(each)));
    const isRight = JSON.stringify(sorted(plan)) === JSON.stringify(expected);
    if (!isRight) attachCalls(() => [tellPlan(each.set, each.pods, revisions.new, plan)]);
    expect(sorted(plan)).toEqual(expected);
  }
}
