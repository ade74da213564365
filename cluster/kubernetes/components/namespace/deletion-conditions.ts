import { formatTime, type Namespace, type Stored } from 'course/kit';

type Conditions = NonNullable<NonNullable<Namespace['status']>['conditions']>;

/** What is still in a namespace that is being deleted, by resource: `pods.`, `deployments.apps`. */
export type Remaining = ReadonlyMap<string, readonly Stored[]>;

/** What each condition says when all is well: its reason, and a text. */
const wellDone = {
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
 * Tells people for what a namespace waits that is being deleted.
 * Upstream: kubernetes pkg/controller/namespace/deletion/status_condition_utils.go.
 */
export function describeDeletion(
  remaining: Remaining,
  before: Conditions,
  now: number,
): Conditions {
  const trouble: Readonly<Record<string, readonly [string, string] | undefined>> = {
    NamespaceContentRemaining: describeObjects(remaining),
    NamespaceFinalizersRemaining: describeFinalizers(remaining),
  };
  return Object.entries(wellDone).map(([type, well]) => {
    const [reason, message] = trouble[type] ?? well;
    const status = trouble[type] ? 'True' : 'False';
    const old = before.find((each) => each.type === type);
    const since = old?.status === status ? old.lastTransitionTime : undefined;
    return { type, status, lastTransitionTime: since ?? formatTime(now), reason, message };
  });
}

function describeObjects(remaining: Remaining) {
  const counts = Array.from(
    remaining,
    ([resource, { length }]) => `${resource} has ${length} resource instances`,
  );
  if (counts.length === 0) return undefined;
  const message = `Some resources are remaining: ${counts.sort().join(', ')}`;
  return ['SomeResourcesRemain', message] as const;
}

function describeFinalizers(remaining: Remaining) {
  const found = [...remaining.values()].flat().flatMap(({ metadata }) => metadata.finalizers ?? []);
  if (found.length === 0) return undefined;
  const counts = [...new Set(found)].map(
    (name) => `${name} in ${found.filter((each) => each === name).length} resource instances`,
  );
  const message = `Some content in the namespace has finalizers remaining: ${counts.sort().join(', ')}`;
  return ['SomeFinalizersRemain', message] as const;
}
