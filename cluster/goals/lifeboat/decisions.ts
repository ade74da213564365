import type { ContainerLog } from '#exercise/addons/log-collector';
import type { PodPlan } from '#exercise/controllers/daemonset';
import type { Call } from '#scene';
import { t } from '../../../text/messages.ts';
import { isReady } from '../../diagnosis/objects.ts';
import type { Decisions } from '../engine/decisions.ts';
import { primary, standby } from './nodes.ts';

/** The Pod that took the distress call. It's gone before the learner arrives. */
export const lastNightsPod = 'lifeboat-7c9d5b6f4-x2kqp';

export const collectorDecisions: Decisions<Call<[ContainerLog[]]>> = {
  exercise: 'addons/log-collector',
  listens: ['LogCollector.collect'],
  about: lastNightsPod,
  async summarize(calls) {
    const logs = calls.flatMap(({ args }) => args[0]);
    const file = logs.findLast(({ path }) => path.includes(lastNightsPod))?.files.at(-1);
    if (!file) return [];
    const asked = `collect([${lastNightsPod}/crew/0.log])`;
    const answered = t('has {size} bytes of lines to send to the store', { size: file.size });
    const meaning = t(
      "That file was deleted along with its Pod, so the ship's position only survives in what your `collect` copied.",
    );
    return [{ asked, answered, meaning }];
  },
};

export const daemonSetDecisions: Decisions<Call<unknown, PodPlan>> = {
  exercise: 'controllers/daemonset',
  listens: ['planPods'],
  about: standby,
  async summarize(calls) {
    const call = calls.findLast(({ result }) => result.missing.includes(standby));
    if (!call) return [];
    const asked = `planPods([${primary}, ${standby}], …)`;
    const answered = `missing: [${call.result.missing.join(', ')}]`;
    const meaning = t(
      "Your `judgeNode` compares a node's taints with the radio's tolerations. Here, it counted node-2 as missing a Pod.",
    );
    return [{ asked, answered, meaning }];
  },
};

export const lifecycleDecisions: Decisions = {
  exercise: 'controllers/node-lifecycle',
  listens: ['NodeLifecycleController.monitor'],
  about: '"nodes"',
  async summarize(calls) {
    const markedAt = calls.findLastIndex((call) => writesPrimary(call, 'updateStatus'));
    if (markedAt < 0) return [];
    const tainting = calls.slice(markedAt).find((call) => writesPrimary(call, 'update'));
    const node = primary;
    const answered = t('marks {node} Unknown, and taints it unreachable:NoExecute', { node });
    const meaning = t(
      "Your `isSilent` decided that {node} had gone too long without a heartbeat, so its `Ready` condition became `Unknown`. When your `TaintQueue` gave the node its turn, your `#updateEvictionTaints` added the taint, which starts a Pod's countdown.",
      { node },
    );
    return [tainting && { asked: 'monitor()', answered, meaning }];
  },
};

export const heartbeatDecisions: Decisions = {
  exercise: 'kubelet/node-registration-heartbeat',
  listens: ['NodeHeartbeat.syncStatus'],
  about: primary,
  async summarize(calls, cluster) {
    const node = await cluster.get('nodes', primary);
    if (!node || !isReady(node)) return [];
    if (!calls.some((call) => writesPrimary(call, 'updateStatus'))) return [];
    const answered = t('registers node-1, and reports it as Ready');
    const meaning = t(
      'Your `register` only registers the node once per start of the kubelet, with the labels that the kubelet owns. Your `syncStatus` then wrote the `Ready` condition that let Pods run there again.',
    );
    return [{ asked: 'syncStatus()', answered, meaning }];
  },
};

function writesPrimary({ wrote }: Call<unknown>, verb: string): boolean {
  return wrote.some((write) => write.verb === verb && write.key === primary);
}
