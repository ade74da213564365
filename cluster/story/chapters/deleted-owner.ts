import { msg, t } from '#simulation';
import type { StoryCluster } from '../story-cluster.ts';
import type { Chapter } from './chapter.ts';

const selection = { labelSelector: 'app=db' };

export const deletedOwner: Chapter = {
  title: msg('Deleting a Deployment'),
  start({ you }) {
    you.delete('deployments', 'default', 'db', { propagationPolicy: 'Background' });
    return [
      t(
        'You delete the db Deployment. The apiserver removes only that one object. The ReplicaSet and its 2 Pods are still there, but their owner is gone.',
      ),
    ];
  },
  describePending(cluster) {
    const remaining = countRemaining(cluster);
    return remaining === 0
      ? undefined
      : t('{remaining} objects that belonged to the db Deployment still exist', { remaining });
  },
  timeoutSeconds: 90,
};

function countRemaining({ you }: StoryCluster): number {
  const sets = you.list('replicasets', 'default', selection).items;
  const pods = you.list('pods', 'default', selection).items;
  return sets.length + pods.length;
}
