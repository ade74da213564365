import { type DeploymentCondition, type ReplicaSet, revisionOf } from 'course/kit';
import { t } from '#simulation';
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
    });
}

function summarize(set: ReplicaSet) {
  return { version: versionOf(set), revision: revisionOf(set), size: sizeOf(set) };
}

function describeCreate(set: ReplicaSet): string {
  return t(
    'The Deployment controller creates ReplicaSet {version} as revision {revision}, with size {size}.',
    summarize(set),
  );
}

function describeDelete(set: ReplicaSet): string {
  return t(
    'The Deployment controller deletes the empty ReplicaSet {version}, so you can no longer roll back to revision {revision}.',
    summarize(set),
  );
}

function describeUpdate(before: ReplicaSet, after: ReplicaSet): string {
  const values = { ...summarize(after), from: sizeOf(before) };
  if (values.from < values.size)
    return t(
      'The Deployment controller scales ReplicaSet {version} up from {from} to {size}.',
      values,
    );
  if (values.from > values.size)
    return t(
      'The Deployment controller scales ReplicaSet {version} down from {from} to {size}.',
      values,
    );
  if (revisionOf(before) !== values.revision)
    return t(
      'The Deployment controller renumbers ReplicaSet {version} as revision {revision}, because it has the current template.',
      values,
    );
  return t(
    'The Deployment controller records on ReplicaSet {version} which replica count its size is based on.',
    values,
  );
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
    .map(({ type, status, reason }) =>
      t('rollout::The {type} condition is now {status}, with reason {reason}.', {
        type,
        status,
        reason: String(reason),
      }),
    );
}
