import type { Deployment, ReplicaSet } from 'course/kit';
import fc from 'fast-check';
import { createDeployment, createReplicaSet } from '../objects.ts';
import { addSizes, type Group, type Rolling } from './model.ts';

/** A ReplicaSet with two more numbers in its status, which must not count. */
interface Counted extends Group {
  readonly running: number;
  readonly ready: number;
}

/** A rolling update at some moment. */
export interface Moment {
  readonly rolling: Rolling;
  readonly young: Counted;
  readonly olds: readonly Counted[];
}

const amount = fc.oneof(
  fc.integer({ min: 0, max: 6 }),
  fc.integer({ min: 0, max: 120 }).map((percent) => `${percent}%`),
);

const group = fc.record({
  size: fc.integer({ min: 0, max: 9 }),
  missing: fc.constantFrom(0, 0, 1, 3, -1),
  at: fc.integer({ min: 0, max: 3 }),
  more: fc.constantFrom(0, 3),
});

/** The apiserver refuses a Deployment in which both are written as 0, or more than 100% can be unavailable. */
export function canRoll({ surge, unavailable }: Omit<Rolling, 'replicas'>): boolean {
  if (typeof unavailable === 'string' && Number.parseInt(unavailable, 10) > 100) return false;
  return [surge, unavailable].some((each) => Number.parseInt(`${each}`, 10) !== 0);
}

/** Most Deployments have few ReplicaSets, and almost as many Pods as they want. */
export const anyMoment: fc.Arbitrary<Moment> = fc
  .record({
    missing: fc.integer({ min: -8, max: 6 }),
    surge: amount,
    unavailable: amount,
    times: fc.constantFrom(1, 1, 1, 111),
    groups: fc.oneof(
      { weight: 4, arbitrary: fc.array(group, { minLength: 1, maxLength: 4 }) },
      fc.array(group, { minLength: 11, maxLength: 13 }),
    ),
  })
  .filter(canRoll)
  .map(({ missing, surge, unavailable, times, groups }) => {
    const [young, ...olds] = groups.map((each, i) => {
      const size = each.size * times;
      const available = Math.max(0, size - each.missing);
      const name = i === 0 ? 'young' : `old-${13 - i}`;
      const [ready, running] = [available + each.more, size + each.more];
      return { name, at: each.at, size, available, ready, running };
    });
    const replicas = Math.max(0, addSizes([young!, ...olds]) + missing);
    return { rolling: { replicas, surge, unavailable }, young: young!, olds };
  });

/** The Deployment, whose own status must not count. */
export function deploymentOf({ rolling }: Moment): Deployment {
  const replicas = rolling.replicas + 2;
  return {
    ...createDeployment(rolling),
    status: { replicas, updatedReplicas: 1, availableReplicas: 1 },
  };
}

/** Its ReplicaSets: the new one and the old ones. */
export function setsOf({ young, olds }: Moment): readonly [ReplicaSet, ReplicaSet[]] {
  const build = ({ name, size, ...wish }: Counted) => createReplicaSet(name, size, wish);
  return [build(young), olds.map(build)];
}

/** `6 wanted, maxSurge 25%, maxUnavailable 1; young: size 2, 1 available, created at second 3; ...` */
export function describeMoment({ rolling, young, olds }: Moment): string {
  return [describeRolling(rolling), ...[young, ...olds].map(describeCounted)].join('; ');
}

function describeCounted({ name, size, available, at, running, ready }: Counted): string {
  const more = running === size ? '' : `, ${running} running, ${ready} ready`;
  return `${name}: size ${size}, ${available} available${more}, created at second ${at}`;
}

export function describeRolling({ replicas, surge, unavailable }: Rolling): string {
  return `${replicas} desired, maxSurge ${surge}, maxUnavailable ${unavailable}`;
}
