import { joinSentences, msg, plural, t } from '#simulation';
import type { Chapter } from './chapter.ts';
import {
  describeConnections,
  describePendingConnections,
  describePendingDeployment,
} from './connections.ts';
import { listReadyPods, listWebPods } from './web-state.ts';

const lostNode = 'node-2';

export const nodePartition: Chapter = {
  title: msg('A node loses its network'),
  start({ machines }) {
    machines.find(({ name }) => name === lostNode)!.disconnect();
    return [
      t(
        "You unplug {node}'s network cable. Its containers keep running, but the rest of the cluster stops hearing from it.",
        { node: lostNode },
      ),
    ];
  },
  describePending(cluster) {
    const elsewhere = listReadyPods(cluster).filter(({ spec }) => spec?.nodeName !== lostNode);
    if (elsewhere.length !== 3)
      return t('{count} of 3 Pods are ready on the other node', { count: elsewhere.length });
    return describePendingConnections(cluster, elsewhere);
  },
  summarize(cluster) {
    const stuck = listWebPods(cluster).filter(({ metadata }) => metadata.deletionTimestamp);
    const terminating = plural(
      'The Pod on {node} is still listed as Terminating, because only its kubelet can confirm that it has stopped.',
      'The {count} Pods on {node} are still listed as Terminating, because only their kubelet can confirm that they have stopped.',
      stuck.length,
      { node: lostNode },
    );
    return [joinSentences([describeConnections(cluster), terminating])];
  },
  timeoutSeconds: 600,
  idleRoundSeconds: 5,
};

export const nodeReturns: Chapter = {
  title: msg('The node comes back'),
  start({ machines }) {
    machines.find(({ name }) => name === lostNode)!.reconnect();
    return [t('You plug {node} back in.', { node: lostNode })];
  },
  describePending(cluster) {
    const { spec } = cluster.you.get('nodes', '', lostNode);
    if (spec?.taints?.length) return t('{node} still has taints', { node: lostNode });
    return describePendingDeployment(cluster);
  },
  timeoutSeconds: 120,
};
