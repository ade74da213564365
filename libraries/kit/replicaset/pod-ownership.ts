import type { Patch } from '../client.ts';
import type { OwnerReference, Pod, ReplicaSet, Stored } from '../kubernetes.ts';

/** Returns a new Pod built from the ReplicaSet's template. */
export function podFromTemplate(replicaSet: Stored<ReplicaSet>): Pod {
  const { name, namespace } = replicaSet.metadata;
  const { metadata = {}, spec } = replicaSet.spec?.template ?? {};
  const { labels, annotations, finalizers } = metadata;
  return {
    metadata: {
      generateName: `${name}-`,
      namespace,
      ...(labels && { labels }),
      ...(annotations && { annotations }),
      ...(finalizers && { finalizers }),
      ownerReferences: [controllerReference(replicaSet)],
    },
    ...(spec && { spec }),
  };
}

/** Returns the patch that adopts a Pod. It includes the uid, so it fails on a newer Pod with the same name. */
export function adoptPatch(
  replicaSet: Stored<ReplicaSet>,
  { metadata: { uid } }: Stored<Pod>,
): Patch {
  const ownerReferences = [controllerReference(replicaSet)];
  return { type: 'strategic', patch: { metadata: { uid, ownerReferences } } };
}

/** Returns a patch that releases a Pod, keeping other owners. */
export function releasePatch(
  { metadata }: Stored<ReplicaSet>,
  { metadata: { uid } }: Stored<Pod>,
): Patch {
  const ownerReferences = [{ $patch: 'delete', uid: metadata.uid }];
  return { type: 'strategic', patch: { metadata: { uid, ownerReferences } } };
}

/** Returns the owner reference that marks this ReplicaSet as a Pod's controller. */
function controllerReference({ metadata }: Stored<ReplicaSet>): OwnerReference {
  const { name, uid } = metadata;
  return {
    apiVersion: 'apps/v1',
    kind: 'ReplicaSet',
    name,
    uid,
    controller: true,
    blockOwnerDeletion: true,
  };
}
