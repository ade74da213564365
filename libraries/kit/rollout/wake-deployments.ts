import type { Informer } from '../controller/informer.ts';
import { controllerOf, keyOf } from '../controller/object-key.ts';
import type { WorkQueue } from '../controller/work-queue.ts';
import type { Deployment, Pod, ReplicaSet, Stored } from '../kubernetes.ts';

/** The informers for a Deployment's changes, and the queue for its key. */
export interface DeploymentNews {
  readonly deployments: Informer<Deployment>;
  readonly replicaSets: Informer<ReplicaSet>;
  readonly pods: Informer<Pod>;
  readonly queue: WorkQueue;
}

/** Enqueues a Deployment's key whenever it or its ReplicaSets change, or one of their Pods is deleted, which Recreate waits for. */
export function wakeDeployments({ deployments, replicaSets, pods, queue }: DeploymentNews): void {
  const add = (deployment: Deployment) => queue.add(keyOf(deployment));
  const addOwner = (set: ReplicaSet) => {
    const owner = controllerOf(set);
    if (owner?.kind !== 'Deployment') return;
    const { namespace } = set.metadata ?? {};
    queue.add(keyOf({ metadata: { namespace, name: owner.name } }));
  };
  const podDeleted = (pod: Stored<Pod>) => {
    const owner = controllerOf(pod);
    if (owner?.kind !== 'ReplicaSet') return;
    const set = replicaSets.get(pod.metadata.namespace!, owner.name);
    if (set?.metadata.uid === owner.uid) addOwner(set);
  };
  deployments.addEventHandler({ onAdd: add, onUpdate: (_before, after) => add(after) });
  replicaSets.addEventHandler({
    onAdd: addOwner,
    onUpdate: (_before, after) => addOwner(after),
    onDelete: (set) => addOwner('lastKnown' in set ? set.lastKnown : set),
  });
  pods.addEventHandler({
    onDelete: (pod) => podDeleted('lastKnown' in pod ? pod.lastKnown : pod),
  });
}
