import { isPodReady, type Pod, type Stored } from 'course/kit';
import { msg, t } from '../../../text/messages.ts';
import { checkReplicas } from '../engine/check-replicas.ts';
import type { GoalRules, StageRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { backupCommand, fullBackupCommand } from '../engine/goal-scripts.ts';
import { checkService } from '../engine/outage/check-service.ts';
import { findEvent } from '../engine/outage/evidence.ts';
import {
  requireStep,
  requireSymptom,
  waitUntilPasses,
  watchFor,
} from '../engine/outage/polling.ts';
import { TriggerJob } from '../engine/outage/trigger-job.ts';
import { getSecondsToFail } from '../engine/pod-template.ts';
import { curlFrom, readLog } from '../engine/trials/container-exec.ts';
import { probeDetectsFailure } from '../engine/trials/trial-pod.ts';
import { listOwnedPods, listReadyPods } from '../engine/workload-pods.ts';

const replicas = 3;
/** How soon a hung container has to be restarted. */
const maxReactionSeconds = 60;
/** How long the backup goes on after the slowest probe should have reacted. */
const marginSeconds = 10;

// The first backup delays each query, and the full one blocks it, so no timeout is long enough.
const backup = createBackup(backupCommand);
const fullBackup = createBackup(fullBackupCommand);

export const prepare: GoalRules['prepare'] = async (cluster) => {
  await requireStep(cluster, () => checkReplicas(cluster, 'database', 1));
  await cluster.patch('deployments', 'shop', { spec: { replicas } });
  await requireStep(cluster, () => checkReplicas(cluster, 'shop', replicas));
  const problem = await backup.start(cluster);
  if (problem) throw new Error(problem);
  const isDown = (pod: Pod) => !isPodReady(pod) && countRestarts(pod) > 0;
  await requireSymptom(cluster, async () => (await listShopPods(cluster)).every(isDown));
};

export const check: GoalRules['check'] = (cluster) => checkService(cluster, 'shop', replicas);

const prevention: StageRules = {
  check,
  async trial(cluster, report) {
    report(t('Checking that orders work and that a hung container would be restarted …'));
    await backup.remove(cluster);
    const pods = await listShopPods(cluster);
    const problem = (await checkOrders(cluster, pods[0]!)) ?? (await checkGuard(cluster, pods[0]!));
    if (problem) return problem;
    report(t('Starting the backup …'));
    const [replaced, ...others] = await listShopPods(cluster);
    const notStarted = (await fullBackup.start(cluster)) ?? (await checkSlow(cluster));
    if (notStarted) return notStarted;
    await cluster.delete('pods', replaced!.metadata.name);
    const seconds = getLongestReaction(others) + marginSeconds;
    report(t('The database is locked. Watching the shop for {seconds} seconds …', { seconds }));
    return (
      (await watchFor(cluster, seconds, () => findDamage(cluster, others))) ??
      (await checkNewPod(cluster)) ??
      (await checkSlow(cluster)) ??
      check(cluster)
    );
  },
  stopTrigger: (cluster) => backup.remove(cluster),
};

export const laterStages: GoalRules['laterStages'] = [prevention];

export const causes: GoalRules['causes'] = [
  {
    summary: msg('The backup made the database slow, but the database kept working.'),
    findEvidence: async (cluster) => /^slow query.*/m.exec(await readDatabaseLog(cluster))?.[0],
  },
  {
    summary: msg("Each Pod's probes waited for the database, so they all timed out together."),
    exercise: 'kubelet/probe-worker',
    findEvidence: findEvent('Unhealthy', /pod\/shop-.*Liveness.*(deadline|timeout)/i),
  },
  {
    summary: msg(
      'The EndpointSlice controller marked every endpoint as not ready, which took the catalog down too.',
    ),
    exercise: 'proxy/endpointslice-controller',
    async findEvidence(cluster) {
      const slice = (await cluster.list('endpointslices')).find(
        ({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === 'shop',
      );
      const endpoints = slice?.endpoints ?? [];
      if (!slice || endpoints.some(({ conditions }) => conditions?.ready)) return undefined;
      return `endpointslice/${slice.metadata.name}: 0 of ${endpoints.length} endpoints ready`;
    },
  },
  {
    summary: msg("The kubelets restarted healthy containers, which couldn't help the database."),
    exercise: 'kubelet/compute-pod-actions',
    findEvidence: findEvent('Killing', /liveness/),
  },
];

function createBackup(command: string[]): TriggerJob {
  return new TriggerJob('backup', { containers: [{ name: 'backup', image: 'busybox', command }] });
}

async function listShopPods(cluster: GoalCluster): Promise<Stored<Pod>[]> {
  return listOwnedPods(cluster, await cluster.get('deployments', 'shop'));
}

function countRestarts({ status }: Pod): number {
  return (status?.containerStatuses ?? []).reduce((sum, each) => sum + each.restartCount, 0);
}

/** A real backup takes much longer than the test, so the test has to outlast the probes. */
function getLongestReaction(pods: readonly Pod[]): number {
  const probes = pods
    .flatMap(({ spec }) => spec?.containers ?? [])
    .flatMap(({ livenessProbe, readinessProbe }) => [livenessProbe, readinessProbe]);
  return Math.min(maxReactionSeconds, Math.max(...probes.map(getSecondsToFail)));
}

/** Rejects a shop that survives only because it no longer uses the database. */
async function checkOrders(cluster: GoalCluster, pod: Stored<Pod>): Promise<string | undefined> {
  const problem = await checkReplicas(cluster, 'database', 1);
  if (problem) return t('The shop needs its one database. {problem}', { problem });
  const url = `http://${pod.status?.podIP}/orders`;
  const placeOrder = async () =>
    (await curlFrom(cluster, { pod }, url)).body.includes('orders-db')
      ? undefined
      : t("Requests for `/orders` don't get a response from the database.");
  return waitUntilPasses(cluster, placeOrder, 10);
}

async function checkGuard(cluster: GoalCluster, pod: Stored<Pod>): Promise<string | undefined> {
  const { containers } = pod.spec!;
  const container = containers.find(({ name }) => name === 'shop') ?? containers[0]!;
  const seconds = getSecondsToFail(container.livenessProbe);
  if (seconds > maxReactionSeconds)
    return t('It could take {seconds} seconds to restart a container that hangs.', { seconds });
  if (container.livenessProbe?.tcpSocket)
    return t(
      "A TCP probe wouldn't notice a hang, because the kernel still accepts connections for a server that has stopped responding.",
    );
  if (await probeDetectsFailure(cluster, pod, container, 'livenessProbe')) return undefined;
  return t('Nothing would restart a container of `shop` that hangs.');
}

/** Rejects a backup that never reaches the database, or that was stopped during the test. */
function checkSlow(cluster: GoalCluster): Promise<string | undefined> {
  const query = async () => {
    const [pod] = await listReadyPods(cluster, 'database');
    const url = `http://${pod?.status?.podIP}:8080/ping`;
    const isSlow = pod && (await curlFrom(cluster, { pod }, url)).status === 0;
    return isSlow ? undefined : t("The backup has to run, but it isn't reaching the database.");
  };
  return waitUntilPasses(cluster, query, 20);
}

/** Catches a probe that depends on the database, but is too patient to fail during the test. */
async function checkNewPod(cluster: GoalCluster): Promise<string | undefined> {
  const areReady = async () => (await listShopPods(cluster)).every(isPodReady);
  if (await cluster.waitFor(areReady, 60)) return undefined;
  return t(
    "During the backup, a new Pod of `shop` didn't become ready. If a probe waits for the database, making it more patient only postpones the outage.",
  );
}

async function findDamage(
  cluster: GoalCluster,
  before: readonly Stored<Pod>[],
): Promise<string | undefined> {
  const pods = (await cluster.list('pods')).flatMap((pod) => {
    const old = before.find(({ metadata }) => metadata.uid === pod.metadata.uid);
    return old ? [{ pod, hasRestarted: countRestarts(pod) > countRestarts(old) }] : [];
  });
  if (pods.length < before.length) return t('A Pod of `shop` was deleted during the test.');
  const restarted = pods.find(({ hasRestarted }) => hasRestarted)?.pod.metadata.name;
  if (restarted)
    return t(
      'During the backup, the kubelet restarted a container in the Pod `{pod}`. A liveness probe that waits for the database fails sooner or later, whatever its timeout.',
      {
        pod: restarted,
      },
    );
  if (pods.some(({ pod }) => isPodReady(pod))) return undefined;
  return t(
    'During the backup, no Pod of `shop` was ready, so the catalog was down. A readiness probe that waits for the database fails in every Pod at once, whatever its timeout.',
  );
}

async function readDatabaseLog(cluster: GoalCluster): Promise<string> {
  const [pod] = await listReadyPods(cluster, 'database');
  return pod ? readLog(cluster, { pod }) : '';
}
