import type { Pod, StatefulSet, Stored } from 'course/kit';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { planPods } from '#exercise/controllers/statefulset';
import { oneOf, withGaps } from '#lifelike';
import { planPods as referencePlanPods } from '#reference/controllers/statefulset';
import { attachCalls, callAll, copyBack } from '#suite';
import { explainPlan } from '../explain-plan.ts';
import { formatPlanCall, formatPod, formatSpec } from '../format-calls.ts';
import { now, type PodState, pod, revisions, web } from '../objects.ts';
import { sortPlan } from './calls.ts';

/** A StatefulSet and its Pods. */
interface PlanInput {
  readonly set: Stored<StatefulSet>;
  readonly pods: readonly Stored<Pod>[];
}

/** Weighted like a real cluster, where most Pods are ready. */
const state = oneOf<PodState>([
  ...Array<PodState>(12).fill('ready'),
  ...(['starting', 'pending', 'failed', 'succeeded', 'unknown', 'ending'] as const),
]);
/**
 * Most Pods have the newest revision. The rest have the old one, a name that shares a prefix with
 * the newest, or none.
 */
const revision = oneOf([
  ...Array<string>(8).fill(revisions.new),
  ...[revisions.old, revisions.longer, revisions.shorter, revisions.none],
]);

const updateStrategy = fc
  .record({
    type: oneOf(['RollingUpdate', 'RollingUpdate', 'OnDelete']),
    rollingUpdate: withGaps({ partition: oneOf([0, 1, 2, 4, 10, 11]) }),
  })
  .map((strategy) => (strategy.type === 'OnDelete' ? { type: strategy.type } : strategy));

/** The generated state of one ordinal's Pod. */
interface PodSlot {
  readonly isThere?: boolean;
  readonly state?: PodState;
  readonly revision: string;
  readonly readyForSeconds: number;
}

const readyForSeconds = oneOf([3600, 3600, 3600, 9]);
const podSlot: fc.Arbitrary<PodSlot> = fc.record({
  isThere: oneOf([...Array<boolean>(11).fill(true), false]),
  state,
  revision,
  readyForSeconds,
});
/** In half of the sets every Pod exists and is ready, so that rolling updates get exercised. */
const healthyPodSlot: fc.Arbitrary<PodSlot> = fc.record({ revision, readyForSeconds });
const exactlyTwelve = { minLength: 12, maxLength: 12 };

const planInput: fc.Arbitrary<PlanInput> = fc
  .record({
    spec: withGaps({
      replicas: oneOf([0, 1, 2, 3, 12]),
      podManagementPolicy: oneOf(['OrderedReady', 'Parallel']),
      minReadySeconds: oneOf([0, 10]),
      updateStrategy,
    }),
    start: oneOf([0, 0, 1, 9, 98]),
    fates: fc.oneof(fc.array(healthyPodSlot, exactlyTwelve), fc.array(podSlot, exactlyTwelve)),
    /** Surplus Pods, as offsets from the first ordinal after the wanted range. */
    surplus: fc.array(fc.tuple(oneOf([0, 1, 8, -14]), state), { maxLength: 2 }),
  })
  .map(({ spec: { replicas, ...spec }, start, fates, surplus }) => {
    const set = web(replicas, { ...spec, ...(start > 0 && { ordinals: { start } }) });
    const end = start + (replicas ?? 1);
    const wanted = fates
      .slice(0, replicas ?? 1)
      .flatMap(({ isThere = true, state, ...options }, i) => {
        return isThere ? pod(`web-${start + i}`, state, options) : [];
      });
    const surplusByOffset = new Map(
      surplus.filter(([offset]) => end + offset >= 0).map((each) => [each[0], each]),
    );
    return {
      set,
      pods: [...surplusByOffset.values()]
        .map(([offset, state]) => pod(`web-${end + offset}`, state))
        .concat(wanted),
    };
  });

/** A batch of cases that fast-check prints in compact form. */
const planInputs = casesOf(planInput, 150).map((cases) =>
  Object.assign(cases, { [fc.toStringMethod]: () => cases.map(formatPlanInput).join('\n') }),
);

function formatPlanInput({ set, pods }: PlanInput): string {
  const formattedPods = pods.map((pod) => formatPod(pod, revisions.new)).join(', ');
  return `web.spec: ${formatSpec(set.spec)}\npods: ${formattedPods || 'none'}`;
}

/**
 * Compares the learner's `planPods`, which returns the ordinals to create and delete, with the
 * reference solution for random StatefulSets and Pods. Each case generates twelve Pod slots
 * (`fates`), uses one per replica, and adds up to two surplus Pods.
 */
export function testRandomSets(): void {
  it('plans correctly for random StatefulSets and Pods (rules 1 to 13)', async () => {
    await fc.assert(fc.property(planInputs, checkPlans), { numRuns: 1 });
  });

  it("doesn't modify its arguments", () => {
    const set = web(3, { updateStrategy: { type: 'RollingUpdate' } });
    const pods = ['web-2', 'web-10', 'web-0'].map((name) => pod(name));
    const { args } = copyBack(planPods, set, pods, revisions.new, now);
    const [setAfter, podsAfter] = args as [typeof set, typeof pods];
    attachCalls(() => [formatPlanCall(set, pods, revisions.new)]);
    expect(setAfter.spec, 'Compared: web.spec after the call').toEqual(set.spec);
    expect(podsAfter, 'Compared: the Pods after the call').toEqual(pods);
  });
}

function checkPlans(cases: readonly PlanInput[]): void {
  const argsOf = ({ set, pods }: PlanInput) => [set, pods, revisions.new, now] as const;
  const plans = callAll(cases.map((input) => ({ on: planPods, args: argsOf(input) })));
  for (const [i, input] of cases.entries()) {
    const plan = plans[i] as ReturnType<typeof planPods>;
    const expected = sortPlan(referencePlanPods(...argsOf(input)));
    const isCorrect = JSON.stringify(sortPlan(plan)) === JSON.stringify(expected);
    const message = isCorrect ? '' : explainPlan(input.set, input.pods, plan);
    expect(
      sortPlan(plan),
      `${message} Compared: the result of planPods, with its ordinals sorted`,
    ).toEqual(expected);
  }
}
