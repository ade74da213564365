import { formatTime, type Namespace, type Stored } from 'course/kit';

type Conditions = NonNullable<NonNullable<Namespace['status']>['conditions']>;

/**
 * The objects left in a terminating namespace, keyed by resource, such as `pods.` or
 * `deployments.apps`.
 */
export type RemainingObjects = ReadonlyMap<string, readonly Stored[]>;

/** Each condition's reason and message when nothing is wrong. */
const okConditions = {
  NamespaceDeletionDiscoveryFailure: [
    'ResourcesDiscovered',
    'All resources successfully discovered',
  ],
  NamespaceDeletionGroupVersionParsingFailure: [
    'ParsedGroupVersions',
    'All legacy kube types successfully parsed',
  ],
  NamespaceDeletionContentFailure: [
    'ContentDeleted',
    'All content successfully deleted, may be waiting on finalization',
  ],
  NamespaceContentRemaining: ['ContentRemoved', 'All content successfully removed'],
  NamespaceFinalizersRemaining: [
    'ContentHasNoFinalizers',
    'All content-preserving finalizers finished',
  ],
} as const;

/**
 * Builds the conditions that show what a terminating namespace is waiting for.
 * Upstream: kubernetes pkg/controller/namespace/deletion/status_condition_utils.go.
 */
export function getDeletionConditions(
  remaining: RemainingObjects,
  oldConditions: Conditions,
  now: number,
): Conditions {
  const problems: Readonly<Record<string, readonly [string, string] | undefined>> = {
    NamespaceContentRemaining: describeObjects(remaining),
    NamespaceFinalizersRemaining: describeFinalizers(remaining),
  };
  return Object.entries(okConditions).map(([type, ok]) => {
    const [reason, message] = problems[type] ?? ok;
    const status = problems[type] ? 'True' : 'False';
    const old = oldConditions.find((each) => each.type === type);
    const since = old?.status === status ? old.lastTransitionTime : undefined;
    return { type, status, lastTransitionTime: since ?? formatTime(now), reason, message };
  });
}

function describeObjects(remaining: RemainingObjects) {
  const counts = Array.from(
    remaining,
    ([resource, { length }]) => `${resource} has ${length} resource instances`,
  );
  if (counts.length === 0) return undefined;
  const message = `Some resources are remaining: ${counts.sort().join(', ')}`;
  return ['SomeResourcesRemain', message] as const;
}

function describeFinalizers(remaining: RemainingObjects) {
  const finalizers = [...remaining.values()]
    .flat()
    .flatMap(({ metadata }) => metadata.finalizers ?? []);
  if (finalizers.length === 0) return undefined;
  const counts = [...new Set(finalizers)].map(
    (name) => `${name} in ${finalizers.filter((each) => each === name).length} resource instances`,
  );
  const message = `Some content in the namespace has finalizers remaining: ${counts.sort().join(', ')}`;
  return ['SomeFinalizersRemain', message] as const;
}
