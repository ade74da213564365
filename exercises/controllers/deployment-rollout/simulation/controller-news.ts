import { type DeploymentCondition, type ReplicaSet, revisionOf } from 'course/kit';
import type { Write } from '#small-cluster';
import { sizeOf, versionOf } from './part.ts';

/** What the controller did to ReplicaSets, a sentence for each write. */
export function controllerNews(writes: readonly Write[]): string[] {
  return writes
    .filter(({ resource }) => resource === 'replicasets')
    .map(({ verb, before, after }) => {
      if (verb === 'create') return tellCreated(after as ReplicaSet);
      return verb === 'delete'
        ? tellDeleted(before as ReplicaSet)
        : tellUpdated(before as ReplicaSet, after as ReplicaSet);
    })
    .map((what) => `The Deployment controller ${what}.`);
}

function tellCreated(set: ReplicaSet): string {
  return `creates ReplicaSet ${versionOf(set)} as revision ${revisionOf(set)}, with size ${sizeOf(set)}`;
}

function tellDeleted(set: ReplicaSet): string {
  return `deletes the empty ReplicaSet ${versionOf(set)}, so you can no longer roll back to revision ${revisionOf(set)}`;
}

function tellUpdated(before: ReplicaSet, after: ReplicaSet): string {
  const [version, from, to] = [versionOf(after), sizeOf(before), sizeOf(after)];
  if (from !== to)
    return `scales ReplicaSet ${version} ${from < to ? 'up' : 'down'} from ${from} to ${to}`;
  if (revisionOf(before) !== revisionOf(after))
    return `renumbers ReplicaSet ${version} as revision ${revisionOf(after)}, because it has the current template`;
  return `records on ReplicaSet ${version} which replica count its size is based on`;
}

/** Which conditions now say something else. */
export function conditionNews(
  before: readonly DeploymentCondition[] = [],
  after: readonly DeploymentCondition[] = [],
): string[] {
  return after
    .filter(
      ({ type, status, reason }) =>
        !before.some((was) => was.type === type && was.status === status && was.reason === reason),
    )
    .map(
      ({ type, status, reason }) =>
        `The ${type} condition is now ${status}, with reason ${reason}.`,
    );
}
