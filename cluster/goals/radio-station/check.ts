import { isPodReady, type Pod, type Stored } from 'course/kit';
import { msg, t } from '../../../text/messages.ts';
import { checkReplicas } from '../engine/check-replicas.ts';
import type { GoalRules, StageRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { checkService } from '../engine/outage/check-service.ts';
import type { Cause } from '../engine/outage/evidence.ts';
import { findEvent } from '../engine/outage/evidence.ts';
import {
  holdsFor,
  requireStep,
  requireSymptom,
  waitUntilPasses,
} from '../engine/outage/polling.ts';
import { describeUnschedulable, TriggerJob } from '../engine/outage/trigger-job.ts';
import { readPodSpec } from '../engine/pod-template.ts';
import { showPreemptions } from '../engine/preemptions.ts';
import { requestsAtLeast } from '../engine/quantities.ts';
import {
  checkDeploymentPods,
  listOwnedPods,
  listReadyPods,
  type PodCheck,
} from '../engine/workload-pods.ts';

/** `stream` only preempts if the learner promoted it. */
export const decisions = showPreemptions('archive', 'ratings', 'stream');

const tapeLabel = 'radio.example/tape-drive';
const transmitterLabel = 'radio.example/transmitter';
const transmitterNode = 'node-2';
const promotedClass = 'overdue';

/** Each node has 8Gi, so neither this Job nor `ratings` can share one with anything else. */
const archive = new TriggerJob('archive', {
  priorityClassName: 'deadline',
  nodeSelector: { [tapeLabel]: 'true' },
  containers: [{ name: 'archive', image: 'pause', resources: { requests: { memory: '7Gi' } } }],
});

export const prepare: GoalRules['prepare'] = async (cluster) => {
  const addLabel = (node: string, label: string) =>
    cluster.patch('nodes', node, { metadata: { labels: { [label]: 'true' } } });
  await cluster.waitFor(async () => (await cluster.list('nodes')).length === 2);
  await addLabel('node-1', tapeLabel);
  await addLabel(transmitterNode, transmitterLabel);
  await requireStep(cluster, () => checkReplicas(cluster, 'stream', 2));
  await cluster.patch('deployments', 'ratings', { spec: { replicas: 1 } });
  await requireStep(cluster, () => checkReplicas(cluster, 'ratings', 1));
  const problem = await archive.start(cluster);
  if (problem) throw new Error(problem);
  await requireSymptom(cluster, async () => {
    const isDown = (await listReadyPods(cluster, 'stream')).length === 0;
    const hasMoved = (await listReadyPods(cluster, 'ratings')).length === 1;
    return isDown && hasMoved;
  });
};

const isAtTransmitter: PodCheck = ({ metadata, spec }) =>
  spec?.nodeName === transmitterNode
    ? undefined
    : t("The Pod `{pod}` isn't on the node with the transmitter.", { pod: metadata.name });

export const check: GoalRules['check'] = (cluster) =>
  checkService(cluster, 'stream', 2, requestsAtLeast('2Gi'), isAtTransmitter);

const prevention: StageRules = {
  check,
  async trial(cluster, report) {
    report(t('Removing the Job, and waiting for `ratings` to run …'));
    const problem = await resetWorkloads(cluster);
    if (problem) return t('`ratings` must run before the Job starts. {problem}', { problem });
    const stuck = await replaceStreamPod(cluster);
    if (stuck) return t("A Pod of `stream` couldn't be replaced. {problem}", { problem: stuck });
    const before = await listReadyPods(cluster, 'stream');
    report(t('Starting the Job `archive` …'));
    const notStarted = await archive.start(cluster);
    if (notStarted) return notStarted;
    report(t('The Job is running. Waiting until the scheduler has dealt with every Pod …'));
    await cluster.waitFor(holdsFor(20, () => isRatingsSettled(cluster)));
    return (await findLoss(cluster, before)) ?? (await checkPriorities(cluster)) ?? check(cluster);
  },
  stopTrigger: (cluster) => archive.remove(cluster),
  decisions,
};

export const laterStages: GoalRules['laterStages'] = [prevention];

export const causes: GoalRules['causes'] = [
  {
    summary: msg(
      'The Job `archive` needed the node with the tape drive, so the scheduler preempted `ratings`.',
    ),
    exercise: 'scheduler/preemption',
    findEvidence: findPreemption(/pod\/ratings-/),
  },
  {
    summary: msg('The ReplicaSet controller replaced that Pod, with the same priority.'),
    exercise: 'controllers/replicaset',
    async findEvidence(cluster) {
      const [pod] = await listReadyPods(cluster, 'ratings');
      const pattern = new RegExp(`Created pod: ${pod?.metadata.name}`);
      return findEvent('SuccessfulCreate', pattern)(cluster);
    },
  },
  {
    summary: msg(
      "The replacement didn't fit anywhere either, so the scheduler preempted both Pods of `stream`, which had the lowest priority.",
    ),
    exercise: 'scheduler/preemption',
    findEvidence: findPreemption(/pod\/stream-/),
  },
  {
    summary: msg(
      "The new Pods of `stream` didn't fit in the memory that was left, so they stayed pending.",
    ),
    exercise: 'scheduler/node-resources-fit',
    findEvidence: findEvent('FailedScheduling', /pod\/stream-.*Insufficient/),
  },
];

/** The event only has the preemptor's UID, so this adds its name. */
function findPreemption(victim: RegExp): Cause['findEvidence'] {
  return async (cluster) => {
    const line = await findEvent('Preempted', victim)(cluster);
    const pod = (await cluster.list('pods')).find(({ metadata }) => line?.includes(metadata.uid));
    return pod ? line?.replace(pod.metadata.uid, `$& (${pod.metadata.name})`) : line;
  };
}

/** Removes the Job and waits for the promoted `ratings`, unless waiting can't help. */
async function resetWorkloads(cluster: GoalCluster): Promise<string | undefined> {
  const checkRatings = (): Promise<string | undefined> =>
    checkDeploymentPods(cluster, 'ratings', 1, requestsAtLeast('7Gi'));
  await archive.remove(cluster);
  if ((await cluster.get('deployments', 'ratings'))?.spec?.replicas !== 1) return checkRatings();
  await promoteRatings(cluster);
  return waitUntilPasses(cluster, checkRatings);
}

/**
 * Moves `ratings` to a class just below the Job's, so that merely outranking its old priority isn't
 * enough. It keeps the preemption policy that the learner chose.
 */
async function promoteRatings(cluster: GoalCluster): Promise<void> {
  const classes = await cluster.list('priorityclasses');
  const findClass = (name: string | undefined) =>
    classes.find((each) => (name ? each.metadata.name === name : each.globalDefault));
  const current = findClass((await readPodSpec(cluster, 'ratings'))?.priorityClassName);
  const deadline = findClass('deadline');
  if (!deadline) return;
  // A class's value and policy are immutable.
  await cluster.delete('priorityclasses', promotedClass);
  await cluster.create('priorityclasses', {
    metadata: { name: promotedClass },
    value: deadline.value - 1,
    preemptionPolicy: current?.preemptionPolicy,
    description: 'For work that has fallen behind.',
  });
  const spec = { priorityClassName: promotedClass };
  await cluster.patch('deployments', 'ratings', { spec: { template: { spec } } });
}

/** Catches a cordon or taint that keeps `ratings` off the stream's node, but the stream too. */
async function replaceStreamPod(cluster: GoalCluster): Promise<string | undefined> {
  const [pod] = await listReadyPods(cluster, 'stream');
  if (pod) await cluster.delete('pods', pod.metadata.name);
  return waitUntilPasses(cluster, () => check(cluster));
}

/** Rejects a stream that only survived because something kept `ratings` away from its node. */
async function checkPriorities(cluster: GoalCluster): Promise<string | undefined> {
  const ratings = await cluster.get('priorityclasses', promotedClass);
  if (!ratings || ratings.preemptionPolicy === 'Never') return undefined;
  const pods = await listReadyPods(cluster, 'stream');
  if (pods.every(({ spec }) => (spec?.priority ?? 0) >= ratings.value)) return undefined;
  return t(
    '`stream` survived, but `ratings` would still preempt it if it could use `node-2`. Keeping Pods off that node is only first aid.',
  );
}

/** Whether `ratings` has a Pod that's either running or has nowhere to go. */
async function isRatingsSettled(cluster: GoalCluster): Promise<boolean> {
  const pods = await listOwnedPods(cluster, await cluster.get('deployments', 'ratings'));
  return pods.some((pod) => isPodReady(pod) || describeUnschedulable(pod));
}

/** Reports a Pod of `stream` that's gone, and which Pod took its place. */
async function findLoss(
  cluster: GoalCluster,
  before: readonly Stored<Pod>[],
): Promise<string | undefined> {
  const pods = await cluster.list('pods');
  const kept = pods.filter(({ metadata }) => !metadata.deletionTimestamp);
  const lost = before.find((old) => !kept.some((pod) => pod.metadata.uid === old.metadata.uid));
  if (!lost) return undefined;
  const { name: victim, uid } = lost.metadata;
  const event = (await cluster.list('events')).find(
    ({ reason, involvedObject }) => reason === 'Preempted' && involvedObject.uid === uid,
  );
  const preemptor = pods.find(({ metadata }) => event?.message?.includes(metadata.uid));
  return preemptor
    ? t(
        'The scheduler preempted `{victim}` to make room for `{pod}`, whose priority of {higher} beats its {lower}.',
        {
          victim,
          higher: preemptor.spec?.priority ?? 0,
          lower: lost.spec?.priority ?? 0,
          pod: preemptor.metadata.name,
        },
      )
    : t('`stream` lost its Pod `{victim}`.', { victim });
}
