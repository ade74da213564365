// The second stage moves the app to the standby, and the third brings it back.
import type { Node, Pod, PodSpec, Stored, Taint } from 'course/kit';
import { t } from '../../../text/messages.ts';
import { isReady } from '../../diagnosis/objects.ts';
import { checkReplicas } from '../engine/check-replicas.ts';
import type { StageRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { readPodSpec } from '../engine/pod-template.ts';
import { suggestRestart } from '../engine/suggest-restart.ts';
import { listReadyPods } from '../engine/workload-pods.ts';
import { heartbeatDecisions, lifecycleDecisions } from './decisions.ts';
import {
  app,
  canRunOn,
  checkRadio,
  checkStandby,
  findToleration,
  getSilentSeconds,
  primary,
  standby,
  standbyTaint,
} from './nodes.ts';

const unreachable: Taint = { key: 'node.kubernetes.io/unreachable', effect: 'NoExecute' };
const gracePeriodSeconds = 50;
const defaultTolerationSeconds = 300;
const minSeconds = 60;
const maxSeconds = 90;

/** A Pod must have been evicted from the silent primary, where it stays as evidence. */
export const failover: StageRules = {
  async check(cluster) {
    const problem = await checkPreparations(cluster);
    if (problem) return problem;
    const node = await cluster.get('nodes', primary);
    if (!node) return suggestRestart(cluster, t('There is no Node `{node}`.', { node: primary }));
    const problemOnPrimary = await checkEviction(cluster, node);
    // The radio comes last, so that the app's new Pod is the one that sends the request.
    return problemOnPrimary ?? (await checkReplicas(cluster, app, 1)) ?? checkStandby(cluster);
  },
  decisions: lifecycleDecisions,
};

/** The primary's Node is deleted, so its kubelet has to register a new one, without our label. */
export const homecoming: StageRules = {
  async prepare(cluster) {
    await cluster.interfere({ do: 'stop-component', component: primary });
    await cluster.delete('nodes', primary);
    // The Pod garbage collector would do the same, but only after 40 seconds.
    const url = `/api/v1/namespaces/${cluster.namespace}/pods?fieldSelector=spec.nodeName=${primary}`;
    await cluster.request({ method: 'DELETE', url, body: { gracePeriodSeconds: 0 } });
  },
  async check(cluster) {
    const node = await cluster.get('nodes', primary);
    if (!node) return t('There is no Node `{node}`.', { node: primary });
    if (!isReady(node)) return t("The node `{name}` isn't ready.", { name: primary });
    return (
      (await checkOnPrimary(cluster, t('`node-1` is back, but the Pod is still on `node-2`.'))) ??
      (await checkRadio(cluster, node)) ??
      checkPreparations(cluster)
    );
  },
  decisions: heartbeatDecisions,
};

/** Checks that the app would fail over in time, and work afterward. */
async function checkPreparations(cluster: GoalCluster): Promise<string | undefined> {
  const template = await readPodSpec(cluster, app);
  if (!template) return t('There is no Deployment `{name}`.', { name: app });
  const node = await cluster.get('nodes', standby);
  if (node && isReady(node) && !canRunOn(template, node)) {
    return t("A new Pod of `lifeboat` couldn't run on `node-2`.");
  }
  return (await checkStandby(cluster)) ?? checkTiming(template);
}

async function checkOnPrimary(cluster: GoalCluster, problem: string): Promise<string | undefined> {
  const [pod] = await listReadyPods(cluster, app);
  const isOnPrimary = pod?.spec?.nodeName === primary;
  return (await checkReplicas(cluster, app, 1)) ?? (isOnPrimary ? undefined : problem);
}

/** Reports each step from a healthy primary to the eviction, and returns undefined after that. */
export async function checkEviction(cluster: GoalCluster, node: Node): Promise<string | undefined> {
  const ready = node.status?.conditions?.find(({ type }) => type === 'Ready');
  if (ready?.status !== 'Unknown') return describeWaitForSilence(cluster);
  const stranded = (await cluster.list('pods')).filter(
    ({ metadata, spec }) => metadata.labels?.app === app && spec?.nodeName === primary,
  );
  if (stranded.some((pod) => wasEvicted(pod, ready.lastTransitionTime!))) return undefined;
  if (stranded.some(({ metadata }) => !metadata.deletionTimestamp)) {
    return t("✓ `{node}` is unreachable. Wait for the Pod's toleration to run out.", {
      node: primary,
    });
  }
  return t(
    "`{node}` is unreachable, but has no Pod that was evicted on time. A rollout or a deletion by hand doesn't count. Run `npx course cluster start kubelet {node}`, then test again.",
    { node: primary },
  );
}

async function describeWaitForSilence(cluster: GoalCluster): Promise<string> {
  // Every change of the message is printed, so it counts in steps of 10.
  const seconds = 10 * Math.floor((await getSilentSeconds(cluster, primary)) / 10);
  if (seconds > 0) {
    return t(
      '✓ `node-1` has been silent for over {seconds} seconds. Wait for the cluster to notice.',
      {
        seconds,
      },
    );
  }
  const misplaced = t('The test has to start on `node-1`. Delete the Pod to move it back there.');
  return (
    (await checkOnPrimary(cluster, misplaced)) ??
    t('✓ The timing looks right. Stop the kubelet of `node-1`. That shows here within 15 seconds.')
  );
}

/** Admission adds the default to a Pod that doesn't mention the taint. */
function getTolerationSeconds(spec: PodSpec): number {
  const toleration = findToleration(spec, unreachable);
  if (toleration) return Math.max(0, toleration.tolerationSeconds ?? Number.POSITIVE_INFINITY);
  const isMentioned = spec.tolerations?.some(
    ({ key, effect }) => key === unreachable.key && (!effect || effect === unreachable.effect),
  );
  return isMentioned ? 0 : defaultTolerationSeconds;
}

/** Computes the time, because a busy computer or a restart delays the real eviction. */
export function checkTiming(spec: PodSpec): string | undefined {
  const seconds = gracePeriodSeconds + getTolerationSeconds(spec);
  if (seconds > 5 * 60) {
    return t('The Pod would still be on its node after five minutes of silence.');
  }
  if (seconds > maxSeconds) {
    return t('The Pod would be evicted after {seconds} seconds of silence, which is too late.', {
      seconds,
    });
  }
  if (seconds >= minSeconds) return undefined;
  return t('The Pod would be evicted after {seconds} seconds of silence, which is too early.', {
    seconds,
  });
}

/** Whoever deletes a Pod before its toleration runs out isn't the taint eviction controller. */
function wasEvicted({ metadata, spec }: Stored<Pod>, lostTime: string): boolean {
  const { deletionTimestamp, deletionGracePeriodSeconds = 0 } = metadata;
  if (!deletionTimestamp || checkTiming(spec!) || !findToleration(spec!, standbyTaint))
    return false;
  const seconds = (Date.parse(deletionTimestamp) - Date.parse(lostTime)) / 1000;
  return seconds - deletionGracePeriodSeconds >= getTolerationSeconds(spec!);
}
