import {
  type Client,
  controllerOf,
  type Informer,
  type KubernetesObject,
  keyOf,
  type OwnerReference,
  type Pod,
  type PodTemplateSpec,
  type Stored,
  type WorkQueue,
} from 'course/kit';
import { copyObject } from '#apimachinery';
import { selectsObject } from './selects-object.ts';

/**
 * Lists the Pods that an object controls. It reads from the apiserver, because a cache wouldn't
 * have the Pods just created.
 */
export function listOwnedPods(client: Client, { metadata }: Stored): Stored<Pod>[] {
  const pods = client.list('pods', metadata.namespace).items;
  return pods.filter((pod) => controllerOf(pod)?.uid === metadata.uid);
}

/** Returns an owner reference that marks this object as the controller. */
export function newControllerRef({ apiVersion = '', kind = '', metadata }: Stored): OwnerReference {
  const { name, uid } = metadata;
  return { apiVersion, kind, name, uid, controller: true, blockOwnerDeletion: true };
}

/** Builds a Pod from its owner's template. */
export function buildPod(
  owner: Stored,
  { metadata: templateMetadata, spec }: PodTemplateSpec,
  { labels, annotations, ...name }: NonNullable<Pod['metadata']>,
): Pod {
  const metadata = {
    namespace: owner.metadata.namespace,
    ownerReferences: [newControllerRef(owner)],
    ...name,
    labels: { ...templateMetadata?.labels, ...labels },
    ...((templateMetadata?.annotations || annotations) && {
      annotations: { ...templateMetadata?.annotations, ...annotations },
    }),
  };
  return { metadata, spec: copyObject(spec) } as Pod;
}

/** Reports whether a Pod is neither finished nor being deleted. */
export function isActive({ metadata, status }: Pod): boolean {
  return !metadata?.deletionTimestamp && !['Succeeded', 'Failed'].includes(status?.phase ?? '');
}

/** Enqueues an owner whenever it changes, or an object that it controls or could adopt changes. */
export function enqueueOwnersOnChange<T extends KubernetesObject, Child extends KubernetesObject>(
  queue: WorkQueue,
  kind: string,
  owners: Informer<T>,
  children: Informer<Child>,
): void {
  onAnyChange(owners, (owner) => queue.add(keyOf(owner)));
  onAnyChange(children, (child) => {
    const owner = controllerOf(child);
    const { namespace } = child.metadata;
    if (owner?.kind === kind) queue.add(keyOf({ metadata: { namespace, name: owner.name } }));
    if (owner) return;
    for (const candidate of owners.list(namespace)) {
      if (selectsObject(candidate, child)) queue.add(keyOf(candidate));
    }
  });
}

/** Calls `handle` for every object that is added, updated or deleted. */
export function onAnyChange<T extends KubernetesObject>(
  informer: Informer<T>,
  handle: (object: Stored<T>) => void,
): void {
  informer.addEventHandler({
    onAdd: handle,
    onUpdate: (_, after) => handle(after),
    onDelete: (gone) => handle('lastKnown' in gone ? gone.lastKnown : gone),
  });
}
