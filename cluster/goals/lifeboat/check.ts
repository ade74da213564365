import type { Node, Pod, PodSpec, Stored } from 'course/kit';
import type { Call } from '#scene';
import { t } from '../../../text/messages.ts';
import { checkReplicas } from '../engine/check-replicas.ts';
import type { Decisions } from '../engine/decisions.ts';
import type { GoalRules } from '../engine/goal.ts';
import { readPodSpec } from '../engine/pod-template.ts';
import { waitForPods } from '../engine/wait-for-pods.ts';

const name = 'lifeboat';
const unreachable = 'node.kubernetes.io/unreachable';
const gracePeriodSeconds = 50;
const [minSeconds, maxSeconds] = [60, 90];

export const prepare: GoalRules['prepare'] = (cluster) => waitForPods(cluster, name, 1);

/**
 * A Pod must have been evicted from a silent node, where it stays as evidence. The deadline is
 * computed from its toleration, because a busy computer or a restart delays the real eviction.
 */
export const check: GoalRules['check'] = async (cluster) => {
  const template = await readPodSpec(cluster, name);
  if (!template) return t('There is no Deployment `{name}`.', { name });
  const problem = checkTiming(template);
  if (problem) return problem;
  const [lost, ...others] = (await cluster.list('nodes')).filter(getLostTime);
  if (!lost)
    return t(
      "The timing looks right. Stop the kubelet of the Pod's node, and wait for the cluster to notice.",
    );
  if (others.length > 0) return t('Both nodes are silent, so the Pod has nowhere to go.');
  const node = lost.metadata.name;
  const stranded = (await cluster.list('pods')).filter(
    ({ metadata, spec }) => metadata.labels?.app === name && spec?.nodeName === node,
  );
  if (stranded.some((pod) => wasEvicted(pod, lost))) return checkReplicas(cluster, name, 1);
  if (stranded.some(({ metadata }) => !metadata.deletionTimestamp))
    return t("`{node}` is unreachable, and its Pod hasn't been evicted yet.", { node });
  return t(
    "`{node}` is unreachable, but has no Pod that was evicted on time. A rollout or a deletion by hand doesn't count. Run `npx course cluster start kubelet {node}`, then test again.",
    { node },
  );
};

export const decisions: Decisions = {
  exercise: 'controllers/node-lifecycle',
  listens: ['NodeLifecycleController.monitor'],
  about: '"nodes"',
  async summarize(calls, cluster) {
    const node = (await cluster.list('nodes')).find(getLostTime)!.metadata.name;
    const writesNode = ({ wrote }: Call<unknown>, verb: string): boolean =>
      wrote.some((write) => write.verb === verb && write.key === node);
    const markedAt = calls.findLastIndex((call) => writesNode(call, 'updateStatus'));
    if (markedAt < 0) return [];
    const tainting = calls.slice(markedAt).find((call) => writesNode(call, 'update'));
    const writes = tainting?.wrote
      .filter(({ key }) => key === node)
      .map(({ verb, resource, key }) => `${verb}(${resource}, ${key})`);
    const meaning = t(
      "Your controller had heard nothing from {node} for over 50 seconds. It gave the node its `NoExecute` taint, which started the Pod's countdown.",
      { node },
    );
    return [writes && { asked: 'monitor()', answered: writes.join(', '), meaning }];
  },
};

/** The first matching toleration applies. Without one, admission adds one for 300 seconds. */
function getTolerationSeconds({ tolerations = [] }: PodSpec): number {
  const relevant = tolerations.filter(
    ({ key, effect }) => (!key || key === unreachable) && (!effect || effect === 'NoExecute'),
  );
  if (relevant.length === 0) return 300;
  const matching = relevant.find(({ value }) => !value);
  return matching ? (matching.tolerationSeconds ?? Number.POSITIVE_INFINITY) : 0;
}

function checkTiming(spec: PodSpec): string | undefined {
  const seconds = gracePeriodSeconds + getTolerationSeconds(spec);
  if (seconds > maxSeconds)
    return t('The Pod would still be on its node after {seconds} seconds of silence.', {
      seconds: maxSeconds,
    });
  return seconds < minSeconds
    ? t('The Pod could be evicted after less than {seconds} seconds of silence.', {
        seconds: minSeconds,
      })
    : undefined;
}

/** Returns when the controller gave up on a node, or undefined if it hasn't. */
function getLostTime({ status }: Node): string | undefined {
  const ready = status?.conditions?.find(({ type }) => type === 'Ready');
  return ready?.status === 'Unknown' ? ready.lastTransitionTime : undefined;
}

/** Whoever deletes a Pod before its toleration runs out isn't the taint eviction controller. */
function wasEvicted({ metadata, spec }: Stored<Pod>, node: Node): boolean {
  const { deletionTimestamp, deletionGracePeriodSeconds = 0 } = metadata;
  if (!deletionTimestamp || checkTiming(spec!)) return false;
  const seconds = (Date.parse(deletionTimestamp) - Date.parse(getLostTime(node)!)) / 1000;
  return seconds - deletionGracePeriodSeconds >= getTolerationSeconds(spec!);
}
