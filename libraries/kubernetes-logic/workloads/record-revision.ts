import {
  type Client,
  type ControllerRevision,
  controllerOf,
  type DaemonSet,
  deepEqual,
  hex,
  type StatefulSet,
  type Stored,
  sha256,
} from 'course/kit';
import { newControllerRef } from './owned-pods.ts';
import { restoringPatch } from './restoring-patch.ts';

/** The Pod label that holds the revision of the template that it was created from. */
export const revisionLabel = 'controller-revision-hash';

/** A workload that keeps a history of its templates. */
type VersionedWorkload = Stored<DaemonSet | StatefulSet>;

/**
 * The label that holds the template hash on a StatefulSet's revisions. A DaemonSet's revisions use
 * `revisionLabel` instead.
 */
const hashLabel = 'controller.kubernetes.io/hash';

/**
 * Records a workload's template as a ControllerRevision, for `kubectl rollout history` and `undo`,
 * and returns that revision.
 * Upstream: kubernetes pkg/controller/history/controller_history.go.
 */
export function recordRevision(
  client: Client,
  owner: VersionedWorkload,
): Stored<ControllerRevision> {
  const { namespace, name } = owner.metadata;
  const { template, revisionHistoryLimit = 10 } = owner.spec!;
  const data = restoringPatch(template);
  const revisions = client
    .list('controllerrevisions', namespace)
    .items.filter((each) => controllerOf(each)?.uid === owner.metadata.uid)
    .sort((a, b) => a.revision - b.revision);
  for (const { metadata } of revisions.slice(0, -revisionHistoryLimit - 1))
    client.delete('controllerrevisions', namespace ?? '', metadata.name);
  const existing = revisions.findLast((each) => deepEqual(omitNulls(each.data), omitNulls(data)));
  const newest = revisions.at(-1);
  if (existing && existing === newest) return existing;
  const revision = (newest?.revision ?? 0) + 1;
  if (existing) return client.update('controllerrevisions', { ...existing, revision });
  const hash = hex(sha256(JSON.stringify(template))).slice(0, 10);
  const label = owner.kind === 'DaemonSet' ? revisionLabel : hashLabel;
  const labels = { ...template.metadata?.labels, [label]: hash };
  const newRevision: ControllerRevision = {
    metadata: {
      namespace,
      name: `${name}-${hash}`,
      labels,
      ownerReferences: [newControllerRef(owner)],
    },
    data,
    revision,
  };
  return client.create('controllerrevisions', newRevision);
}

/**
 * Revisions recorded before Kubernetes 1.34 have `creationTimestamp: null` in their template. That
 * mustn't count as a change, or an upgrade would start a rollout.
 */
function omitNulls(data: unknown): unknown {
  return JSON.parse(JSON.stringify(data ?? {}, (_, value) => value ?? undefined));
}
