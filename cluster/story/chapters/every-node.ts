import { type DaemonSet, isPodReady, type Pod } from 'course/kit';
import type { StoryCluster } from '../story-cluster.ts';
import type { Scene } from './scene.ts';

const labels = { app: 'logs' };

const daemonSet: DaemonSet = {
  metadata: { name: 'logs' },
  spec: {
    selector: { matchLabels: labels },
    template: {
      metadata: { labels },
      spec: { containers: [{ name: 'collector', image: 'fluentd:1' }] },
    },
  },
};

export const everyNode: Scene = {
  title: 'One Pod on every node',
  begin({ you }) {
    const node = you.get('nodes', '', 'node-2');
    you.update('nodes', { ...node, spec: { ...node.spec, taints: [] } });
    you.create('daemonsets', daemonSet);
    return [
      'You remove the taint from node-2. Then you create a DaemonSet named logs that runs fluentd:1, without saying how many Pods you want.',
    ];
  },
  missing(cluster) {
    const nodes = placesOf(cluster, isPodReady).join(' and ');
    return nodes === 'node-1 and node-2'
      ? undefined
      : `the logs Pods are ready on ${nodes || 'no node'} instead of node-1 and node-2`;
  },
  wrong(cluster) {
    const nodes = placesOf(cluster, ({ spec }) => Boolean(spec?.nodeName));
    return new Set(nodes).size < nodes.length ? 'two logs Pods are on the same node' : undefined;
  },
  end: () => ['Each of the two nodes now runs one logs Pod.'],
  patience: 60,
};

/** The nodes of those Pods of the DaemonSet, sorted. */
function placesOf({ you }: StoryCluster, isMeant: (pod: Pod) => boolean): (string | undefined)[] {
  const { items } = you.list('pods', 'default', { labelSelector: 'app=logs' });
  return items
    .filter(isMeant)
    .map(({ spec }) => spec?.nodeName)
    .sort();
}
