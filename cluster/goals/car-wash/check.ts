import { type ApiError, isPodReady, type Pod, type Stored } from 'course/kit';
import { type Call, podsWritten } from '#scene';
import { t } from '../../../text/messages.ts';
import type { Decisions } from '../engine/decisions.ts';
import type { GoalRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { readGoalState, saveGoalState } from '../engine/goal-state.ts';
import { requireStep } from '../engine/outage/polling.ts';
import { suggestRestart } from '../engine/suggest-restart.ts';
import { listOwnedPods } from '../engine/workload-pods.ts';

const key = 'car-wash/washer';
const onUpdate = 'SharedInformer.addEventHandler.onUpdate';
/** After this many failures, the next retry is five seconds away. */
const failuresBeforePause = 11;
/** After this many, the delay has reached its limit. */
const failuresAtLimit = 19;

interface State {
  readonly podUids: readonly string[];
  /** The ReplicaSet's UID and generation, which change with its spec. */
  readonly specId: string;
  /** Absent if version 0.9.0 set the goal up. */
  readonly runId?: string;
}

interface WorkResult {
  readonly key: string;
  readonly error?: Pick<ApiError, 'status'>;
}

export const hidesBackOffs = true;

/**
 * The retries would take over 20 minutes to reach the longest delay, so changes to the ReplicaSet
 * cause the later failures. A queue keeps a key's earliest retry, so they all have to fit in one
 * pause. The retry that ends the pause then schedules the long one.
 */
export const prepare: GoalRules['prepare'] = async (cluster) => {
  const runId = await getRunId(cluster);
  await requireStep(cluster, () => checkReady(cluster, 2));
  await cluster.patch('replicasets', 'washer', { spec: { replicas: 3 } });
  const waitForFailures = (count: number): Promise<boolean> =>
    cluster.waitFor(async () => (await countFailures(cluster)) >= count);
  await waitForFailures(failuresBeforePause);
  for (let failure = failuresBeforePause + 1; failure < failuresAtLimit; failure++) {
    const annotations = { 'course/setup-step': String(failure) };
    await cluster.patch('replicasets', 'washer', { metadata: { annotations } });
    if (!(await waitForFailures(failure))) break;
  }
  await waitForFailures(failuresAtLimit);
  const podUids = (await listWashers(cluster)).map(({ metadata }) => metadata.uid);
  await saveGoalState<State>(cluster, { podUids, specId: await getSpecId(cluster), runId });
};

/** A new controller has an empty queue and syncs every key at once, so the back-off is gone. */
export const isLostInRestart: GoalRules['isLostInRestart'] = async (cluster) => {
  const state = await readGoalState<State>(cluster).catch(() => undefined);
  return state !== undefined && state.runId !== (await getRunId(cluster));
};

/** The controller itself must create the third Pod, while its spec and the other two Pods stay. */
export const check: GoalRules['check'] = async (cluster) => {
  const { podUids, specId } = await readGoalState<State>(cluster);
  if ((await getSpecId(cluster)) !== specId)
    return suggestRestart(
      cluster,
      t('The ReplicaSet `washer` was deleted, or its `spec` was changed.'),
    );
  const pods = await listWashers(cluster);
  if (!podUids.every((uid) => pods.some(({ metadata }) => metadata.uid === uid)))
    return suggestRestart(cluster, t('The ReplicaSet has lost one of its two busy Pods.'));
  const name = pods.find(({ metadata }) => !metadata.generateName)?.metadata.name;
  if (name)
    return t(
      "The controller didn't create the Pod `{name}`. Delete it, and let the controller do the work.",
      { name },
    );
  return checkReady(cluster, 3);
};

export const decisions: Decisions<Call<Stored[], WorkResult | undefined>> = {
  exercise: 'controllers/informer-workqueue',
  listens: ['processNextWorkItem', onUpdate],
  async summarize(calls) {
    const syncs = calls.filter(({ result }) => result?.key === key);
    const success = syncs.findLast((call) => podsWritten(call, 'create').length > 0);
    const failure = syncs.findLast(({ result }) => result?.error);
    if (!success || !failure) return [];
    const created = podsWritten(success, 'create')[0]!;
    const listUpdated = (end?: number): Stored[] =>
      calls
        .slice(calls.indexOf(failure), end)
        .flatMap(({ name, args }) => (name === onUpdate ? args : []));
    // Other informers report a Pod's change after the sync, and only the last such call is kept.
    const changed =
      listUpdated(calls.indexOf(success)).find(({ kind }) => kind === 'ReplicaSet') ??
      listUpdated().find(({ kind, metadata }) => kind === 'Pod' && metadata.name !== created);
    const { code, reason } = failure.result?.error?.status ?? {};
    return [
      {
        asked: 'processNextWorkItem(queue, …)',
        answered: `{ key: "${key}", error: ${code} ${reason} }`,
        meaning: t('The sync failed, so your worker requeued the key with a delay.'),
      },
      changed && {
        asked: 'poll()',
        answered: t('calls onUpdate({object})', {
          object: `${changed.kind} ${changed.metadata.name}`,
        }),
        meaning: t('Your informer reported a change, and the handler added the key with no delay.'),
      },
      {
        asked: 'processNextWorkItem(queue, …)',
        answered: `{ key: "${success.result?.key}" }`,
        meaning: t('This sync created the Pod `{name}`.', {
          name: created,
        }),
      },
    ];
  },
};

async function listWashers(cluster: GoalCluster): Promise<Stored<Pod>[]> {
  return listOwnedPods(cluster, await cluster.get('replicasets', 'washer'));
}

async function checkReady(cluster: GoalCluster, total: number): Promise<string | undefined> {
  const ready = (await listWashers(cluster)).filter(isPodReady).length;
  return ready < total ? t('{ready} of {total} Pods are ready.', { ready, total }) : undefined;
}

async function getSpecId(cluster: GoalCluster): Promise<string> {
  const replicaSet = await cluster.get('replicasets', 'washer');
  return `${replicaSet?.metadata.uid} ${replicaSet?.metadata.generation}`;
}

function getRunId(cluster: GoalCluster): Promise<string> {
  return cluster.queryComponent({ to: 'core', about: null }).then(String);
}

async function countFailures(cluster: GoalCluster): Promise<number> {
  const events = (await cluster.list('events')).filter(({ reason }) => reason === 'FailedCreate');
  return events.reduce((sum, { count = 1 }) => sum + count, 0);
}
