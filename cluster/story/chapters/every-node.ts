import { type DaemonSet, isPodReady, type Pod } from 'course/kit';
import { joinWithAnd, msg, t } from '#simulation';
import type { StoryCluster } from '../story-cluster.ts';
import type { Chapter } from './chapter.ts';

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

export const everyNode: Chapter = {
  title: msg('One Pod on every node'),
  start({ you }) {
    const node = you.get('nodes', '', 'node-2');
    you.update('nodes', { ...node, spec: { ...node.spec, taints: [] } });
    you.create('daemonsets', daemonSet);
    return [
      t(
        'You remove the taint from node-2. Then you create a DaemonSet named logs that runs fluentd:1, without saying how many Pods you want.',
      ),
    ];
  },
  describePending(cluster) {
    const nodes = listNodeNames(cluster, isPodReady).map(String);
    return nodes.join() === 'node-1,node-2'
      ? undefined
      : t('the logs Pods are ready on {nodes} instead of node-1 and node-2', {
          nodes: joinWithAnd(nodes) || t('nodes::no node'),
        });
  },
  findViolation(cluster) {
    const nodes = listNodeNames(cluster, ({ spec }) => Boolean(spec?.nodeName));
    return new Set(nodes).size < nodes.length ? t('two logs Pods are on the same node') : undefined;
  },
  summarize: () => [t('Each of the two nodes now runs one logs Pod.')],
  timeoutSeconds: 60,
};

/** Lists the nodes of the DaemonSet's matching Pods, sorted. */
function listNodeNames(
  { you }: StoryCluster,
  matches: (pod: Pod) => boolean,
): (string | undefined)[] {
  const { items } = you.list('pods', 'default', { labelSelector: 'app=logs' });
  return items
    .filter(matches)
    .map(({ spec }) => spec?.nodeName)
    .sort();
}
