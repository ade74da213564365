import type { Deployment, ReplicaSet } from 'course/kit';
import * as fc from 'fast-check';
import { casesOf } from '#cases';
import { createDeployment, createReplicaSet } from '../objects.ts';
import { type ModelReplicaSet, type RollingUpdate, totalSize } from './model.ts';

/** A ReplicaSet with two extra status counts, which must not affect the result. */
interface ReplicaSetCounts extends ModelReplicaSet {
  readonly running: number;
  readonly ready: number;
}

/** The state of a rolling update at one point in time. `young` is the new ReplicaSet. */
export interface Snapshot {
  readonly rolling: RollingUpdate;
  readonly young: ReplicaSetCounts;
  readonly olds: readonly ReplicaSetCounts[];
}

const anyLimit = fc.oneof(
  fc.integer({ min: 0, max: 6 }),
  fc.integer({ min: 0, max: 120 }).map((percent) => `${percent}%`),
);

/**
 * `missing` is the number of unavailable Pods, and `more` inflates the running and ready counts.
 */
const anyReplicaSet = fc.record({
  size: fc.integer({ min: 0, max: 9 }),
  missing: fc.constantFrom(0, 0, 1, 3, -1),
  at: fc.integer({ min: 0, max: 3 }),
  more: fc.constantFrom(0, 3),
});

/**
 * Checks the limits as the API server does: they can't both be literally 0, and maxUnavailable
 * can't exceed 100%.
 */
export function hasValidLimits({ surge, unavailable }: Omit<RollingUpdate, 'replicas'>): boolean {
  if (typeof unavailable === 'string' && Number.parseInt(unavailable, 10) > 100) return false;
  return [surge, unavailable].some((limit) => Number.parseInt(`${limit}`, 10) !== 0);
}

/**
 * Generates snapshots that usually have few ReplicaSets and close to the desired number of Pods.
 */
export const anySnapshot: fc.Arbitrary<Snapshot> = fc
  .record({
    missing: fc.integer({ min: -8, max: 6 }),
    surge: anyLimit,
    unavailable: anyLimit,
    times: fc.constantFrom(1, 1, 1, 111),
    groups: fc.oneof(
      { weight: 4, arbitrary: fc.array(anyReplicaSet, { minLength: 1, maxLength: 4 }) },
      fc.array(anyReplicaSet, { minLength: 11, maxLength: 13 }),
    ),
  })
  .filter(hasValidLimits)
  .map(({ missing, surge, unavailable, times, groups }) => {
    const [young, ...olds] = groups.map((set, i) => {
      const size = set.size * times;
      const available = Math.max(0, size - set.missing);
      const name = i === 0 ? 'young' : `old-${13 - i}`;
      const [ready, running] = [available + set.more, size + set.more];
      return { name, at: set.at, size, available, ready, running };
    });
    const replicas = Math.max(0, totalSize([young!, ...olds]) + missing);
    return { rolling: { replicas, surge, unavailable }, young: young!, olds };
  });

/** Generates a batch of snapshots, which a failure prints as short descriptions. */
export const anySnapshots = casesOf(anySnapshot, 60).map((cases) =>
  Object.assign(cases, { [fc.toStringMethod]: () => cases.map(describeSnapshot).join('\n') }),
);

/** Builds the snapshot's Deployment, with a misleading status that must not affect the result. */
export function deploymentOf({ rolling }: Snapshot): Deployment {
  const replicas = rolling.replicas + 2;
  return {
    ...createDeployment(rolling),
    status: { replicas, updatedReplicas: 1, availableReplicas: 1 },
  };
}

/** Builds the snapshot's new ReplicaSet and its old ones. */
export function replicaSetsOf({ young, olds }: Snapshot): readonly [ReplicaSet, ReplicaSet[]] {
  const build = ({ name, size, ...options }: ReplicaSetCounts) =>
    createReplicaSet(name, size, options);
  return [build(young), olds.map(build)];
}

/** Describes a snapshot, with a line for the Deployment and for each ReplicaSet. */
export function describeSnapshot({ rolling, young, olds }: Snapshot): string {
  return [describeRollingUpdate(rolling), ...[young, ...olds].map(describeCounts)].join('\n');
}

function describeCounts({ name, size, available, at, running, ready }: ReplicaSetCounts): string {
  const extraCounts = running === size ? '' : `, ${running} running, ${ready} ready`;
  return `${name}: size ${size}, ${available} available${extraCounts}, created at second ${at}`;
}

export function describeRollingUpdate({ replicas, surge, unavailable }: RollingUpdate): string {
  return `${replicas} desired, maxSurge ${surge}, maxUnavailable ${unavailable}`;
}
