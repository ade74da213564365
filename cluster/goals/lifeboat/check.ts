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
      "✓ The timing looks right. Stop the kubelet of the Pod's node. The cluster takes about 50 seconds to notice.",
    );
  if (others.length > 0) return t('Both nodes are silent, so the Pod has nowhere to go.');
  const node = lost.metadata.name;
  const stranded = (await cluster.list('pods')).filter(
    ({ metadata, spec }) => metadata.labels?.app === name && spec?.nodeName === node,
  );
  if (stranded.some((pod) => wasEvicted(pod, lost))) return checkReplicas(cluster, name, 1);
  if (stranded.some(({ metadata }) => !metadata.deletionTimestamp))
    return t("✓ `{node}` is unreachable. Wait for the Pod's toleration to run out.", { node });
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
    const answered = t('marks {node} Unknown, and taints it unreachable:NoExecute', { node });
    const meaning = t(
      "Your `isSilent` found no heartbeat from {node} for over 50 seconds, so its `Ready` condition became `Unknown`. When your `TaintQueue` gave the node its turn, your `#updateEvictionTaints` added the taint, which started the Pod's countdown.",
      { node },
    );
    return [tainting && { asked: 'monitor()', answered, meaning }];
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
  const seconds = gracePeriodSeconds + Math.max(0, getTolerationSeconds(spec));
  if (seconds > 5 * 60)
    return t('The Pod would still be on its node after five minutes of silence.');
  if (seconds > maxSeconds)
    return t('The Pod would be evicted after {seconds} seconds of silence, which is too late.', {
      seconds,
    });
  return seconds < minSeconds
    ? t('The Pod would be evicted after {seconds} seconds of silence, which is too early.', {
        seconds,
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
