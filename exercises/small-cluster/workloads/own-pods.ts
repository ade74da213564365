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
import { copyObject } from '../store/copy-object.ts';
import { isMeant } from './is-meant.ts';

/** The Pods that an object controls, as the apiserver has them: a cache does not know yet what its reader has just made. */
export function listOwnPods(client: Client, { metadata }: Stored): Stored<Pod>[] {
  const pods = client.list('pods', metadata.namespace).items;
  return pods.filter((pod) => controllerOf(pod)?.uid === metadata.uid);
}

/** The reference by which an object is known to belong to its controller. */
export function referTo({ apiVersion = '', kind = '', metadata }: Stored): OwnerReference {
  const { name, uid } = metadata;
  return { apiVersion, kind, name, uid, controller: true, blockOwnerDeletion: true };
}

/** A Pod after the template of its owner. */
export function makePod(
  owner: Stored,
  { metadata: own, spec }: PodTemplateSpec,
  { labels, annotations, ...name }: NonNullable<Pod['metadata']>,
): Pod {
  const metadata = {
    namespace: owner.metadata.namespace,
    ownerReferences: [referTo(owner)],
    ...name,
    labels: { ...own?.labels, ...labels },
    ...((own?.annotations || annotations) && {
      annotations: { ...own?.annotations, ...annotations },
    }),
  };
  return { metadata, spec: copyObject(spec) } as Pod;
}

/** Whether a Pod still runs, or is to run. */
export function isActive({ metadata, status }: Pod): boolean {
  return !metadata?.deletionTimestamp && !['Succeeded', 'Failed'].includes(status?.phase ?? '');
}

/** Puts an object into the queue when it changes, and when something changes that it controls or could adopt. */
export function followOwners<T extends KubernetesObject, Child extends KubernetesObject>(
  queue: WorkQueue,
  kind: string,
  owners: Informer<T>,
  children: Informer<Child>,
): void {
  follow(owners, (owner) => queue.add(keyOf(owner)));
  follow(children, (child) => {
    const owner = controllerOf(child);
    const { namespace } = child.metadata;
    if (owner?.kind === kind) queue.add(keyOf({ metadata: { namespace, name: owner.name } }));
    if (owner) return;
    for (const each of owners.list(namespace)) if (isMeant(each, child)) queue.add(keyOf(each));
  });
}

/** Looks at each object that is new, has changed, or is gone. */
export function follow<T extends KubernetesObject>(
  informer: Informer<T>,
  look: (object: Stored<T>) => void,
): void {
  informer.addEventHandler({
    onAdd: look,
    onUpdate: (_, after) => look(after),
    onDelete: (gone) => look('lastKnown' in gone ? gone.lastKnown : gone),
  });
}
