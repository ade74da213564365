// Sets up and checks the practice task in goal.md: running a `sensor` DaemonSet that reads a host
// file on every node, including one with a "storm" taint. Each requirement returns a description of
// the problem, or undefined if it's met.

import { isPodReady, type Node, type Pod, type Stored } from 'course/kit';
import { msg, t } from '../../../text/messages.ts';
import type { GoalRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { idleCommand } from '../engine/goal-scripts.ts';
import { checkRequirements } from '../engine/requirements.ts';
import { readContainerFile, runInContainer } from '../engine/trials/container-exec.ts';
import { withTrialPod } from '../engine/trials/trial-pod.ts';
import { findMountAt } from '../engine/volume-claims.ts';
import { listOwnedPods } from '../engine/workload-pods.ts';

const windReading = 'north-west, 90 km/h';
const taintedNode = 'node-2';
const stormTaint = { key: 'course/storm', effect: 'NoSchedule' } as const;

const isStormTaint = ({ key }: { readonly key: string }) => key === stormTaint.key;
const taintsOf = (node: Node | undefined) => node?.spec?.taints ?? [];

async function setStormTaints(cluster: GoalCluster, stormTaints: readonly object[]): Promise<void> {
  const others = taintsOf(await cluster.get('nodes', taintedNode)).filter(
    (each) => !isStormTaint(each),
  );
  const taints = [...others, ...stormTaints];
  await cluster.patch('nodes', taintedNode, {
    spec: { taints: taints.length > 0 ? taints : null },
  });
}

export const findConflict: GoalRules['findConflict'] = async (cluster) => {
  const nodeExists = async () => Boolean(await cluster.get('nodes', taintedNode));
  return (await cluster.waitFor(nodeExists, 20))
    ? undefined
    : t('the cluster has no node {node}.', { node: taintedNode });
};

export const prepare: GoalRules['prepare'] = async (cluster) => {
  const volumeMounts = [{ name: 'logs', mountPath: '/logs' }];
  const containers = [{ name: 'vane', image: 'busybox', command: idleCommand, volumeMounts }];
  const volumes = [
    { name: 'logs', hostPath: { path: '/goals/weather', type: 'DirectoryOrCreate' } },
  ];
  const { exitCode } = await withTrialPod(cluster, { containers, volumes }, (pod) =>
    runInContainer(cluster, { pod }, `echo '${windReading}' > "$POD_FILES/logs/wind.log"`),
  );
  if (exitCode !== 0) throw new Error(t("a Pod can't write to its node's directory."));
  await setStormTaints(cluster, [stormTaint]);
};

export const cleanUp: GoalRules['cleanUp'] = (cluster) => setStormTaints(cluster, []);

const checkNodes: GoalRules['check'] = async (cluster) => {
  const set = await cluster.get('daemonsets', 'sensor');
  if (!set) return t('There is no DaemonSet `sensor`.');
  const ready = (await listOwnedPods(cluster, set)).filter(isPodReady);
  const nodes = (await cluster.list('nodes')).map(({ metadata }) => metadata.name);
  const uncoveredNode = nodes.find((node) => !ready.some(({ spec }) => spec?.nodeName === node));
  if (uncoveredNode) return t('There is no ready sensor on `{node}`.', { node: uncoveredNode });
  // A Pod that was scheduled while the taint was removed keeps running, so check the DaemonSet's
  // status too.
  const { desiredNumberScheduled = 0, updatedNumberScheduled = 0 } = set.status ?? {};
  if (desiredNumberScheduled < nodes.length)
    return t('The DaemonSet would start a new sensor on only {count} of {total} nodes.', {
      count: desiredNumberScheduled,
      total: nodes.length,
    });
  return updatedNumberScheduled < nodes.length
    ? t('Some sensors still use an old template.')
    : undefined;
};

function checkSensors(
  checkSensor: (pod: Stored<Pod>, cluster: GoalCluster) => Promise<string | undefined>,
): GoalRules['check'] {
  return async (cluster) => {
    const pods = await listOwnedPods(cluster, await cluster.get('daemonsets', 'sensor'));
    const ready = pods.filter(isPodReady);
    if (ready.length === 0) return t('No sensor is ready.');
    for (const pod of ready) {
      const problem = await checkSensor(pod, cluster);
      if (problem) return t(problem, { node: pod.spec?.nodeName ?? '' });
    }
    return undefined;
  };
}

/**
 * The learner must run a DaemonSet on every node, including a tainted one, with a host directory
 * mounted read-only.
 */
export const check = checkRequirements({
  [msg('Run a ready sensor on every node')]: checkNodes,
  [msg('Keep the taint on the node in the storm')]: async (cluster) => {
    const taints = taintsOf(await cluster.get('nodes', taintedNode));
    if (taints.some((each) => isStormTaint(each) && each.effect === stormTaint.effect))
      return undefined;
    return t('`{node}` no longer has the taint `{key}:{effect}`.', {
      node: taintedNode,
      key: stormTaint.key,
      effect: stormTaint.effect,
    });
  },
  [msg("Let each sensor read its node's `wind.log`")]: checkSensors(async (pod, cluster) => {
    const mounted = findMountAt(pod, '/logs')?.name;
    if (!pod.spec?.volumes?.some(({ name, hostPath }) => name === mounted && hostPath))
      return msg("The sensor on `{node}` doesn't mount a directory from its node at `/logs`.");
    const file = await readContainerFile(cluster, { pod }, '/logs/wind.log');
    return file?.includes(windReading)
      ? undefined
      : msg("The sensor on `{node}` can't find the wind reading in `/logs/wind.log`.");
  }),
  [msg('Mount the directory read-only')]: checkSensors(async (pod) =>
    findMountAt(pod, '/logs')?.readOnly
      ? undefined
      : msg("The sensor on `{node}` doesn't mount `/logs` read-only."),
  ),
});
