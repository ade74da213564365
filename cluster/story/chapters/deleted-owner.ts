import type { StoryCluster } from '../story-cluster.ts';
import type { Scene } from './scene.ts';

const selection = { labelSelector: 'app=db' };

export const deletedOwner: Scene = {
  title: 'Deleting a Deployment',
  begin({ you }) {
    you.delete('deployments', 'default', 'db', { propagationPolicy: 'Background' });
    return [
      'You delete the db Deployment. The apiserver removes only that one object. The ReplicaSet and its 2 Pods are still there, but their owner is gone.',
    ];
  },
  missing(cluster) {
    const left = countLeft(cluster);
    return left === 0
      ? undefined
      : `${left} objects that belonged to the db Deployment still exist`;
  },
  patience: 90,
};

function countLeft({ you }: StoryCluster): number {
  const sets = you.list('replicasets', 'default', selection).items;
  const pods = you.list('pods', 'default', selection).items;
  return sets.length + pods.length;
}
