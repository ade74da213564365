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
import { referTo } from './own-pods.ts';
import { restoringPatch } from './restoring-patch.ts';

/** On each Pod: the revision of the template after which it was made. */
export const revisionLabel = 'controller-revision-hash';

/** A workload whose templates are remembered. */
type Versioned = Stored<DaemonSet | StatefulSet>;

/** On each revision of a StatefulSet: the hash of its template. That of a DaemonSet has the label of its Pods. */
const hashLabel = 'controller.kubernetes.io/hash';

/**
 * Remembers the template of a workload, so that `kubectl rollout history` and `undo` find it, and gives this revision.
 * Upstream: kubernetes pkg/controller/history/controller_history.go.
 */
export function keepRevision(client: Client, owner: Versioned): Stored<ControllerRevision> {
  const { namespace, name } = owner.metadata;
  const { template, revisionHistoryLimit = 10 } = owner.spec!;
  const data = restoringPatch(template);
  const revisions = client
    .list('controllerrevisions', namespace)
    .items.filter((each) => controllerOf(each)?.uid === owner.metadata.uid)
    .sort((a, b) => a.revision - b.revision);
  for (const { metadata } of revisions.slice(0, -revisionHistoryLimit - 1))
    client.delete('controllerrevisions', namespace ?? '', metadata.name);
  const known = revisions.findLast((each) => deepEqual(each.data, data));
  const newest = revisions.at(-1);
  if (known && known === newest) return known;
  const revision = (newest?.revision ?? 0) + 1;
  if (known) return client.update('controllerrevisions', { ...known, revision });
  const hash = hex(sha256(JSON.stringify(template))).slice(0, 10);
  const label = owner.kind === 'DaemonSet' ? revisionLabel : hashLabel;
  const labels = { ...template.metadata?.labels, [label]: hash };
  const made: ControllerRevision = {
    metadata: { namespace, name: `${name}-${hash}`, labels, ownerReferences: [referTo(owner)] },
    data,
    revision,
  };
  return client.create('controllerrevisions', made);
}
