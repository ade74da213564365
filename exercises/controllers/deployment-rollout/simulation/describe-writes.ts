import { type DeploymentCondition, type ReplicaSet, revisionOf } from 'course/kit';
import type { Write } from '#small-cluster';
import { sizeOf, versionOf } from './part.ts';

/** Describes the controller's writes to ReplicaSets, one sentence each. */
export function describeWrites(writes: readonly Write[]): string[] {
  return writes
    .filter(({ resource }) => resource === 'replicasets')
    .map(({ verb, before, after }) => {
      if (verb === 'create') return describeCreate(after as ReplicaSet);
      return verb === 'delete'
        ? describeDelete(before as ReplicaSet)
        : describeUpdate(before as ReplicaSet, after as ReplicaSet);
    })
    .map((action) => `The Deployment controller ${action}.`);
}

function describeCreate(set: ReplicaSet): string {
  return `creates ReplicaSet ${versionOf(set)} as revision ${revisionOf(set)}, with size ${sizeOf(set)}`;
}

function describeDelete(set: ReplicaSet): string {
  return `deletes the empty ReplicaSet ${versionOf(set)}, so you can no longer roll back to revision ${revisionOf(set)}`;
}

function describeUpdate(before: ReplicaSet, after: ReplicaSet): string {
  const [version, from, to] = [versionOf(after), sizeOf(before), sizeOf(after)];
  if (from !== to)
    return `scales ReplicaSet ${version} ${from < to ? 'up' : 'down'} from ${from} to ${to}`;
  if (revisionOf(before) !== revisionOf(after))
    return `renumbers ReplicaSet ${version} as revision ${revisionOf(after)}, because it has the current template`;
  return `records on ReplicaSet ${version} which replica count its size is based on`;
}

/** Describes the conditions whose status or reason has changed. */
export function describeConditionChanges(
  before: readonly DeploymentCondition[] = [],
  after: readonly DeploymentCondition[] = [],
): string[] {
  return after
    .filter(
      ({ type, status, reason }) =>
        !before.some(
          (previous) =>
            previous.type === type && previous.status === status && previous.reason === reason,
        ),
    )
    .map(
      ({ type, status, reason }) =>
        `The ${type} condition is now ${status}, with reason ${reason}.`,
    );
}
