import { ApiError, type Client, controllerOf, type Stored } from 'course/kit';
import { isMeant } from './is-meant.ts';
import { referTo } from './own-pods.ts';

/**
 * A workload adopts what fits its selector and has no controller, and lets go of what fits no more. `finalizer`: with which it holds
 * its own. Says whether anything has changed. Upstream: kubernetes pkg/controller/controller_ref_manager.go.
 */
export function claim(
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
    const isAdoptable = !object.metadata.deletionTimestamp && isMeant(workload, object);
    return controller ? !isMeant(workload, object) : isAdoptable;
  });
  for (const object of changed) {
    const { namespace = '', name, ownerReferences = [], finalizers = [] } = object.metadata;
    const isNew = !controllerOf(object);
    const owners = ownerReferences.filter((each) => each.uid !== uid);
    const holds = finalizers.filter((each) => each !== finalizer);
    const metadata = {
      uid: object.metadata.uid,
      ownerReferences: isNew ? [...owners, referTo(workload)] : owners,
      ...(finalizer && { finalizers: isNew ? [...holds, finalizer] : holds }),
    };
    const patch = { type: 'merge', patch: { metadata } } as const;
    try {
      client.patch(resource, namespace, name, patch);
    } catch (error) {
      // It is gone, or another one has its name.
      if (!(error instanceof ApiError && [404, 409].includes(error.code))) throw error;
    }
  }
  return changed.length > 0;
}
