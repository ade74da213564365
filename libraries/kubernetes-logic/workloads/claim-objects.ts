import { ApiError, type Client, controllerOf, type Stored } from 'course/kit';
import { newControllerRef } from './owned-pods.ts';
import { selectsObject } from './selects-object.ts';

/**
 * Adopts the orphans that match a workload's selector, and releases the objects that no longer do.
 * `finalizer` is added on adoption and removed on release. Reports whether anything changed.
 * Upstream: kubernetes pkg/controller/controller_ref_manager.go.
 */
export function claimObjects(
  client: Client,
  resource: 'pods' | 'replicasets' | 'controllerrevisions',
  workload: Stored,
  objects: readonly Stored[],
  finalizer?: string,
): boolean {
  if (workload.metadata.deletionTimestamp) return false;
  const { uid } = workload.metadata;
  const changed = objects.filter((object) => {
    const controller = controllerOf(object);
    if (controller && controller.uid !== uid) return false;
    const isAdoptable = !object.metadata.deletionTimestamp && selectsObject(workload, object);
    return controller ? !selectsObject(workload, object) : isAdoptable;
  });
  for (const object of changed) {
    const { namespace = '', name, ownerReferences = [], finalizers = [] } = object.metadata;
    const isAdopting = !controllerOf(object);
    const otherOwners = ownerReferences.filter((each) => each.uid !== uid);
    const otherFinalizers = finalizers.filter((each) => each !== finalizer);
    const metadata = {
      uid: object.metadata.uid,
      ownerReferences: isAdopting ? [...otherOwners, newControllerRef(workload)] : otherOwners,
      ...(finalizer && {
        finalizers: isAdopting ? [...otherFinalizers, finalizer] : otherFinalizers,
      }),
    };
    const patch = { type: 'merge', patch: { metadata } } as const;
    try {
      client.patch(resource, namespace, name, patch);
    } catch (error) {
      // The object is gone, or was replaced by another with the same name.
      if (!(error instanceof ApiError && [404, 409].includes(error.code))) throw error;
    }
  }
  return changed.length > 0;
}
