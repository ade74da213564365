import type { Pod, PodSpec, Stored } from 'course/kit';
import { joinSentences, msg, t } from '../../../text/messages.ts';
import { dumpRequestsPath } from '../../kubernetes/apiserver/flow-control/dump-requests.ts';
import { createFlowDecisions } from '../engine/flood/flow-decisions.ts';
import { findFlows } from '../engine/flood/flows.ts';
import {
  buildSurveyor,
  createLargeConfigMaps,
  findDamagedConfigMap,
  getWorkers,
  slowDownLists,
} from '../engine/flood/surveyor.ts';
import type { GoalRules, StageRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import {
  checkDesk,
  findLogLine,
  isDeskServing,
  quoteLog,
  quoteMetric,
  runsProgram,
} from '../engine/outage/api-clients.ts';
import { findEvent } from '../engine/outage/evidence.ts';
import { NeedsReferences } from '../engine/outage/learner-code.ts';
import { holdsFor, requireStep, requireSymptom, watchFor } from '../engine/outage/polling.ts';
import { buildWorkload } from '../engine/pod-template.ts';
import { readLog } from '../engine/trials/container-exec.ts';
import { listOwnedPods, listReadyPods } from '../engine/workload-pods.ts';

const listSeconds = 2;
/** Behind 120 workers, a request waits half a minute, and `signals` gives up after 10 s. */
const firstWorkers = '60';
/** The next release sets this itself, so a lower number only lasts until then. */
const nextWorkers = '80';
/** With this many requests waiting, a renewal that joins the back of the queue times out. */
const longQueue = 60;
/** One or two renewals may have been under way before the queue grew. */
const overtakingRenewals = 3;
/** Well over the 20 seconds for which the Lease of `signals` is valid. */
const watchSeconds = 35;

export const decisions = createFlowDecisions('signals', readAgentSpec);

export const prepare: GoalRules['prepare'] = async (cluster, report) => {
  await slowDownLists(cluster, listSeconds);
  await createLargeConfigMaps(cluster, 'track');
  await requireStep(cluster, () => check(cluster));
  await createSurveyor(cluster, firstWorkers);
  await waitForOutage(cluster, report);
};

/** The learner must get the Lease renewals of `signals` out from behind the agent's lists. */
export const check: GoalRules['check'] = async (cluster) =>
  (await checkNotExempt(cluster, await readAgentSpec(cluster))) ?? checkDesk(cluster, 'signals');

const prevention: StageRules = {
  check,
  trial,
  decisions,
};

export const laterStages: GoalRules['laterStages'] = [prevention];

export const causes: GoalRules['causes'] = [
  {
    summary: msg('A DaemonSet started the agent `surveyor` on every node at once.'),
    exercise: 'controllers/daemonset',
    findEvidence: findEvent('Started', /pod\/surveyor/),
  },
  {
    summary: msg(
      'Its workers listed every ConfigMap over and over instead of watching, and kept all the seats busy.',
    ),
    findEvidence: quoteLog('surveyor', / listed /),
  },
  {
    summary: msg(
      '`signals` used the same ServiceAccount, so a FlowSchema put it in the same flow. Flow control then decided that its requests had to wait behind the lists.',
    ),
    exercise: 'apiserver/flow-control',
    findEvidence: quoteMetric(/^apiserver_flowcontrol_current_inqueue_requests.* \d\d+$/),
  },
  {
    summary: msg('Its Lease renewals timed out in that queue, and it stopped serving.'),
    exercise: 'controllers/leader-election',
    findEvidence: quoteLog('signals', /^Not serving/),
  },
  {
    summary: msg('Its readiness probe failed, which left the Service without a ready endpoint.'),
    exercise: 'kubelet/probe-worker',
    findEvidence: findEvent('Unhealthy', /pod\/signals.*503/),
  },
];

/**
 * A flow control may start a flow's newest request first. The renewals then overtake any number of
 * lists, so there's no outage to repair.
 */
async function waitForOutage(
  cluster: GoalCluster,
  report: (progress: string) => void,
): Promise<void> {
  await requireSymptom(cluster, async () => (await countWaiting(cluster)) > longQueue);
  const before = await countRenewals(cluster);
  await requireSymptom(cluster, async () => {
    if ((await countRenewals(cluster)) - before < overtakingRenewals)
      return (await listReadyPods(cluster, 'signals')).length === 0;
    const reason = t(
      "Your flow control doesn't start a flow's oldest request first. That's correct, but it prevents this outage, so the goal is starting over with the reference solutions.",
    );
    report(reason);
    throw new NeedsReferences(reason);
  });
}

async function countRenewals(cluster: GoalCluster): Promise<number> {
  const [pod] = await listOwnedPods(cluster, await cluster.get('deployments', 'signals'));
  return pod ? (await readLog(cluster, { pod })).split('renewed my Lease').length - 1 : 0;
}

async function countWaiting(cluster: GoalCluster): Promise<number> {
  const response = await cluster.request<{ message: string }>({
    method: 'GET',
    url: dumpRequestsPath,
  });
  // The first line is a header.
  return response?.message.trim().split('\n').slice(1).length ?? 0;
}

async function trial(
  cluster: GoalCluster,
  report: (progress: string) => void,
): Promise<string | undefined> {
  const changed = await checkTracks(cluster);
  if (changed) return changed;
  // Restoring a snapshot resets the apiserver's speed.
  await slowDownLists(cluster, listSeconds);
  report(t('Rolling out the next release of `surveyor` …'));
  await waitForBacklog(cluster);
  const agents = await upgradeSurveyor(cluster);
  if (typeof agents === 'string') return agents;
  report(t('Watching `signals` for {seconds} seconds …', { seconds: watchSeconds }));
  const relapse = await watchFor(
    cluster,
    watchSeconds,
    async () => (await checkNotExempt(cluster, agents[0]!.spec)) ?? checkStillServing(cluster),
  );
  const sharedFlow = await checkSeparateFlows(cluster, agents[0]!);
  if (relapse) return joinSentences([relapse, sharedFlow ?? '']);
  for (const pod of agents) {
    const problem = await checkListed(cluster, pod);
    if (problem) return problem;
  }
  return sharedFlow ?? (await checkTracks(cluster)) ?? check(cluster);
}

/** Rejects a shared flow. With a shorter queue, a renewal can get through it, but only by luck. */
async function checkSeparateFlows(cluster: GoalCluster, agent: Pod): Promise<string | undefined> {
  const { renewals, lists } = await findFlows(cluster, 'signals', agent.spec);
  if (renewals.flow !== lists.flow) return undefined;
  return t(
    'During the test, the Lease renewals of `signals` competed with the lists from `surveyor`, because flow control treated them as one flow.',
  );
}

async function checkStillServing(cluster: GoalCluster): Promise<string | undefined> {
  if (await isDeskServing(cluster, 'signals')) return undefined;
  return t("`signals` stopped serving again, because it couldn't renew its Lease in time.");
}

/**
 * Rejects a fix that lets the agent bypass flow control. This comes before any symptom, because
 * unlimited lists overload the apiserver on a slow computer, and `signals` then never recovers.
 */
async function checkNotExempt(
  cluster: GoalCluster,
  agent: PodSpec | undefined,
): Promise<string | undefined> {
  if (!agent || !(await findFlows(cluster, 'signals', agent)).lists.isExempt) return undefined;
  return t(
    "The lists from `surveyor` are exempt from flow control, so nothing would stop them from exhausting a real apiserver's memory.",
  );
}

async function checkTracks(cluster: GoalCluster): Promise<string | undefined> {
  const name = await findDamagedConfigMap(cluster, 'track');
  return (
    name &&
    t(
      'The ConfigMap `{name}` has lost its data, which the railway needs. To start over, run `npx course cluster goal --leave`, then start the goal again.',
      { name },
    )
  );
}

/**
 * Waits for as long as the queues are draining. Requests from before the learner's fix would
 * otherwise count against it.
 */
async function waitForBacklog(cluster: GoalCluster): Promise<void> {
  let shortest = Number.POSITIVE_INFINITY;
  const hasStalled = holdsFor(20, async () => {
    const length = await countWaiting(cluster);
    const isShorter = length < shortest;
    shortest = Math.min(shortest, length);
    return !isShorter;
  });
  await cluster.waitFor(hasStalled, 200);
}

/** Replaces the agent's Pods. Returns the new ones once they've all started, or what's wrong. */
async function upgradeSurveyor(cluster: GoalCluster): Promise<Stored<Pod>[] | string> {
  const daemonSet = await cluster.get('daemonsets', 'surveyor');
  const oldPods = await listOwnedPods(cluster, daemonSet);
  if (daemonSet) await setWorkers(cluster, daemonSet.spec!.template.spec!, nextWorkers);
  else await createSurveyor(cluster, nextWorkers);
  for (const { metadata } of oldPods) await cluster.delete('pods', metadata.name);
  const total = (await cluster.list('nodes')).length;
  let pods: Stored<Pod>[] = [];
  await cluster.waitFor(async () => {
    pods = (await listReadyPods(cluster, 'surveyor', 'daemonsets')).filter(isUpgraded);
    return pods.length >= total;
  });
  if (pods.length < total)
    return t('`surveyor` must run on every node, but it runs on {count} of {total}.', {
      count: pods.length,
      total,
    });
  return pods.every((pod) => runsProgram(pod, 'course-surveyor'))
    ? pods
    : t('The code of the program `{name}` has changed.', { name: 'surveyor' });
}

async function readAgentSpec(cluster: GoalCluster): Promise<PodSpec | undefined> {
  return (await cluster.get('daemonsets', 'surveyor'))?.spec?.template.spec;
}

function isUpgraded({ spec }: Pod): boolean {
  return getWorkers(spec?.containers[0]) === nextWorkers;
}

/** Changes nothing else in the template, because the learner's fix may be there. */
function setWorkers(cluster: GoalCluster, spec: PodSpec, value: string): Promise<void> {
  const [agent, ...others] = spec.containers;
  const env = [
    ...(agent?.env ?? []).filter(({ name }) => name !== 'WORKERS'),
    { name: 'WORKERS', value },
  ];
  const containers = [{ ...agent, env }, ...others];
  return cluster.patch('daemonsets', 'surveyor', { spec: { template: { spec: { containers } } } });
}

async function checkListed(cluster: GoalCluster, pod: Stored<Pod>): Promise<string | undefined> {
  const hasListed = async () => (await findLogLine(cluster, pod, / listed /)) !== undefined;
  if (await cluster.waitFor(hasListed)) return undefined;
  return t("The Pod `{pod}` can't list the tracks. Its log says: {line}", {
    pod: pod.metadata.name,
    line: (await findLogLine(cluster, pod, /./)) ?? '',
  });
}

function createSurveyor(cluster: GoalCluster, workers: string): Promise<void> {
  const spec = { serviceAccountName: 'railway', containers: [buildSurveyor(workers)] };
  return cluster.create('daemonsets', buildWorkload('surveyor', spec));
}
