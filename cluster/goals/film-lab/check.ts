import type { Pod } from 'course/kit';
import { completionIndex } from '#kubernetes-logic';
import { t } from '../../../text/messages.ts';
import { checkReplicas } from '../engine/check-replicas.ts';
import { checkGpuSlice, listContainerDevices } from '../engine/container-devices.ts';
import type { StageRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { requireStep, waitUntilPasses } from '../engine/outage/polling.ts';
import { TriggerJob } from '../engine/outage/trigger-job.ts';
import { showPreemptions } from '../engine/preemptions.ts';
import { suggestRestart } from '../engine/suggest-restart.ts';
import { checkDeploymentPods, type PodCheck } from '../engine/workload-pods.ts';
import { allocations, replacement } from './decisions.ts';
import {
  countRestarts,
  describeCrash,
  findCondition,
  finishFilm,
  type Report,
  removeJobs,
  startFilm,
  watchFilm,
} from './film.ts';
import { checkRenderer, loadFootage } from './renderer.ts';

/** It needs all of the node's CPUs, so it preempts every Pod of the render. */
const tickets = new TriggerJob('tickets', {
  priorityClassName: 'box-office',
  nodeSelector: { 'kubernetes.io/hostname': 'node-2' },
  containers: [{ name: 'tickets', image: 'pause', resources: { requests: { cpu: '4' } } }],
});

export const prepare: StageRules['prepare'] = (cluster, report) =>
  requireStep(cluster, () => startFilm(cluster, report));

export const check: StageRules['check'] = async (cluster) =>
  (await checkGpuSlice(cluster, ['80Gi', '80Gi', '16Gi', '80Gi', '80Gi'])) ??
  (await checkExists(cluster, 'previews')) ??
  checkRenderer(cluster);

/** The first stage only needs the renderer to start. That it then fails is the second stage. */
export const trial: StageRules['trial'] = async (cluster, report) =>
  (await startFilm(cluster, report)) ??
  watchFilm(cluster, report, ({ pods }) => pods.some(hasStarted));

export const decisions = showPreemptions('film');

const shareGpus: StageRules = {
  async prepare(cluster, report) {
    await restartEditor(cluster, report);
  },
  // `editor` needn't be running yet. Its claim only follows the template once the test restarts it.
  check: async (cluster) =>
    (await check(cluster)) ?? (await checkExists(cluster, 'editor')) ?? checkTemplates(cluster),
  async trial(cluster, report) {
    await removeJobs(cluster, report);
    return (
      (await restartEditor(cluster, report)) ??
      (await startFilm(cluster, report)) ??
      (await finishFilm(cluster, report)) ??
      checkEditor(cluster)
    );
  },
  stopTrigger: (cluster) => scaleEditor(cluster, 1),
  decisions: allocations,
};

const survivePreemption: StageRules = {
  check: async (cluster) => (await shareGpus.check(cluster)) ?? checkEditor(cluster),
  trial: async (cluster, report) =>
    (await renderDamagedReel(cluster, report)) ?? renderDuringSale(cluster, report),
  async stopTrigger(cluster) {
    await loadFootage(cluster);
    await tickets.remove(cluster);
  },
  decisions: [showPreemptions('tickets'), replacement],
};

export const laterStages: readonly StageRules[] = [shareGpus, survivePreemption];

async function checkExists(cluster: GoalCluster, name: string): Promise<string | undefined> {
  if (await cluster.get('deployments', name)) return undefined;
  return suggestRestart(cluster, t('There is no Deployment `{name}`.', { name }));
}

/** `kubectl replace --force` deletes a template before the apiserver has accepted the new one. */
async function checkTemplates(cluster: GoalCluster): Promise<string | undefined> {
  const specs = [
    (await cluster.get('cronjobs', 'render'))?.spec?.jobTemplate.spec?.template.spec,
    (await cluster.get('deployments', 'editor'))?.spec?.template.spec,
  ];
  const claims = specs.flatMap((spec) => spec?.resourceClaims ?? []);
  for (const { resourceClaimTemplateName: name } of claims) {
    if (name && !(await cluster.get('resourceclaimtemplates', name)))
      return t('There is no ResourceClaimTemplate `{name}`.', { name });
  }
  return undefined;
}

function hasStarted({ status }: Pod): boolean {
  const { running, terminated } = status?.containerStatuses?.[0]?.state ?? {};
  return Boolean(running ?? terminated?.startedAt);
}

const hasGpu: PodCheck = async (pod, cluster) => {
  const gpus = await listContainerDevices(cluster, pod, pod.spec!.containers[0]!);
  return gpus.some(({ pool }) => pool === 'film-lab')
    ? undefined
    : t("It doesn't have one of the lab's GPUs.");
};

async function checkEditor(cluster: GoalCluster): Promise<string | undefined> {
  const problem = await checkDeploymentPods(cluster, 'editor', 1, hasGpu);
  return problem && t('`editor` must be running. {problem}', { problem });
}

function scaleEditor(cluster: GoalCluster, replicas: number): Promise<void> {
  return cluster.patch('deployments', 'editor', { spec: { replicas } });
}

/** Starts `editor` while every GPU is free, so that only its claim decides which one it gets. */
async function restartEditor(cluster: GoalCluster, report: Report): Promise<string | undefined> {
  report(t('Starting `editor` once every GPU is free …'));
  await scaleEditor(cluster, 0);
  // A pending Pod has no GPU to give up, but it has to go too, because its claim is out of date.
  await cluster.waitFor(async () =>
    (await cluster.list('pods')).every(({ metadata }) => metadata.labels?.app !== 'editor'),
  );
  await cluster.waitFor(async () =>
    (await cluster.list('resourceclaims')).every(({ status }) => !status?.allocation),
  );
  await scaleEditor(cluster, 1);
  await waitUntilPasses(cluster, () => checkReplicas(cluster, 'editor', 1));
  return checkEditor(cluster);
}

/** Passes if the Job fails after one attempt at the damaged reel. */
async function renderDamagedReel(
  cluster: GoalCluster,
  report: Report,
): Promise<string | undefined> {
  const reportPart: Report = (progress) => report(t('Damaged reel: {progress}', { progress }));
  const attempts = new Set<string>();
  return (
    (await startFilm(cluster, reportPart, { damagedReel: 0 })) ??
    watchFilm(cluster, reportPart, ({ job, pods }) => {
      const damaged = pods.filter(({ metadata }) => metadata.labels?.[completionIndex] === '0');
      for (const { metadata } of damaged) attempts.add(metadata.uid);
      if (attempts.size > 1 || damaged.some((pod) => countRestarts(pod) > 0))
        return t('Reel 0 was damaged, but the Job tried it again.');
      return findCondition(job, 'Failed') !== undefined;
    })
  );
}

/** The first reels take an hour, so that even a slow computer preempts them before they finish. */
async function renderDuringSale(cluster: GoalCluster, report: Report): Promise<string | undefined> {
  const reportPart: Report = (progress) => report(t('Ticket sale: {progress}', { progress }));
  const problem =
    (await startFilm(cluster, reportPart, { secondsPerReel: 3600 })) ??
    (await watchFilm(
      cluster,
      reportPart,
      (film) => describeCrash(film) ?? film.rendering.filter(hasStarted).length >= 2,
    ));
  if (problem) return problem;
  await loadFootage(cluster);
  reportPart(t('Starting the Job `tickets` …'));
  const notStarted = await tickets.start(cluster);
  await tickets.remove(cluster);
  return notStarted ?? finishFilm(cluster, reportPart);
}
