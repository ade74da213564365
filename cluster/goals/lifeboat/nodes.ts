// What every stage requires of the two nodes.
import {
  controllerOf,
  type Node,
  type PodSpec,
  type Stored,
  type Taint,
  type Toleration,
} from 'course/kit';
import { t } from '../../../text/messages.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { findServiceTarget } from '../engine/network/service-traffic.ts';
import { allowsNode } from '../engine/pod-template.ts';
import { suggestRestart } from '../engine/suggest-restart.ts';
import { cacheTrial } from '../engine/trials/cache-trial.ts';
import { curlFrom } from '../engine/trials/container-exec.ts';
import { listReadyPods } from '../engine/workload-pods.ts';

export const app = 'lifeboat';
export const primary = 'node-1';
export const standby = 'node-2';
export const standbyTaint: Taint = { key: 'standby', effect: 'NoSchedule' };
/** A kubelet renews its Lease every 10 seconds, or a little later on a busy computer. */
const maxLeaseAgeSeconds = 15;

/** Checks that the standby is alive, still reserved, and has a radio. */
export async function checkStandby(cluster: GoalCluster): Promise<string | undefined> {
  const node = await cluster.get('nodes', standby);
  if (!node) return suggestRestart(cluster, t('There is no Node `{node}`.', { node: standby }));
  if (await getSilentSeconds(cluster, standby)) {
    return t(
      "`node-2` has stopped sending heartbeats, but it's the standby, so the Pod has nowhere to go. If you stopped its kubelet, run `npx course cluster start kubelet node-2`.",
    );
  }
  const isReserved = node.spec?.taints?.some(
    ({ key, effect }) => key === standbyTaint.key && effect === standbyTaint.effect,
  );
  if (!isReserved) {
    return t('`node-2` is no longer reserved. Run `kubectl taint node node-2 standby:NoSchedule`.');
  }
  return checkRadio(cluster, node);
}

/** Sends a request to the radio from a node: from the app if it's there, or else from the radio. */
export async function checkRadio(
  cluster: GoalCluster,
  node: Stored<Node>,
): Promise<string | undefined> {
  const { name } = node.metadata;
  const target = await findServiceTarget(cluster, 'radio', 80);
  if (typeof target === 'string') return target;
  if ((await cluster.get('services', 'radio'))?.spec?.internalTrafficPolicy !== 'Local') {
    return t('The Service `radio` no longer has `internalTrafficPolicy: Local`.');
  }
  const noResponse = t("On `{node}`, the Service `radio` doesn't respond.", { node: name });
  const endpoint = await cluster.dial({ ...target, node: name });
  const pods = await cluster.list('pods');
  const radio = endpoint && pods.find(({ status }) => status?.podIP === endpoint.address);
  if (!radio) return noResponse;
  const appPods = await listReadyPods(cluster, app);
  const pod = appPods.find(({ spec }) => spec?.nodeName === name) ?? radio;
  const responds = await cacheTrial(cluster, [pod.metadata.uid, radio.metadata.uid], async () => {
    const { status } = await curlFrom(cluster, { pod }, `http://${target.address}`);
    return status === 200 || undefined;
  });
  if (!responds) return noResponse;
  const sets = await cluster.list('daemonsets');
  const owner = sets.find(({ metadata }) => metadata.uid === controllerOf(radio)?.uid);
  if (owner && canRunOn(owner.spec!.template.spec!, node)) return undefined;
  return t('The radio on `{node}` works now, but no DaemonSet would replace its Pod.', {
    node: name,
  });
}

/** Returns the age of a node's Lease if a heartbeat is overdue, and 0 otherwise. */
export async function getSilentSeconds(cluster: GoalCluster, node: string): Promise<number> {
  const lease = await cluster.inNamespace('kube-node-lease').get('leases', node);
  const seconds = (Date.now() - Date.parse(lease?.spec?.renewTime ?? '')) / 1000;
  return seconds > maxLeaseAgeSeconds ? seconds : 0;
}

export function canRunOn(spec: PodSpec, node: Node): boolean {
  const isTolerated = (taint: Taint): boolean =>
    taint.effect === 'PreferNoSchedule' || findToleration(spec, taint) !== undefined;
  return allowsNode(spec, node) && (node.spec?.taints ?? []).every(isTolerated);
}

/** The first matching toleration is the one that applies. */
export function findToleration(spec: PodSpec, taint: Taint): Toleration | undefined {
  return spec.tolerations?.find(
    ({ key, effect, operator, value = '' }) =>
      (!key || key === taint.key) &&
      (!effect || effect === taint.effect) &&
      (operator === 'Exists' || value === (taint.value ?? '')),
  );
}
