import { controllerOf, isPodReady, matchesLabelSelector } from 'course/kit';
import { type Call, podsWritten } from '#scene';
import { joinItems, t } from '../../../text/messages.ts';
import type { Decisions } from '../engine/decisions.ts';
import type { GoalRules } from '../engine/goal.ts';
import { readGoalState, saveGoalState } from '../engine/goal-state.ts';
import { suggestRestart } from '../engine/suggest-restart.ts';
import { waitForPod } from '../engine/wait-for-pods.ts';
import { listOwnedPods } from '../engine/workload-pods.ts';

const faultyPod = 'lift-b';
const replicas = ['lift-a', 'lift-c', 'spare'];

/** The UIDs of the four Pods, by name. */
type State = Record<string, string>;

export const prepare: GoalRules['prepare'] = async (cluster) => {
  const uids: State = {};
  for (const name of [faultyPod, ...replicas])
    uids[name] = (await waitForPod(cluster, name)).metadata.uid;
  await saveGoalState(cluster, uids);
};

/** The ReplicaSet must release one Pod and adopt another, without deleting any of the four. */
export const check: GoalRules['check'] = async (cluster) => {
  const pods = (await cluster.list('pods')).filter(({ metadata }) => !metadata.deletionTimestamp);
  for (const [name, uid] of Object.entries(await readGoalState<State>(cluster))) {
    if (!pods.some(({ metadata }) => metadata.uid === uid))
      return suggestRestart(
        cluster,
        t(
          'The Pod `{name}` was deleted. `kubectl -n ski-lift get events` shows whether the controller did that.',
          { name },
        ),
      );
  }
  const replicaSet = await cluster.get('replicasets', 'lift');
  if (replicaSet?.spec?.replicas !== replicas.length)
    return t('In the end, the ReplicaSet `lift` must want three replicas.');
  const faulty = pods.find(({ metadata }) => metadata.name === faultyPod)!;
  const isOwned = controllerOf(faulty)?.uid === replicaSet.metadata.uid;
  if (isOwned || matchesLabelSelector(replicaSet.spec.selector, faulty.metadata.labels))
    return t('`lift-b` is still one of the replicas.');
  const ready = (await listOwnedPods(cluster, replicaSet)).filter(isPodReady);
  const name = replicas.find((each) => !ready.some(({ metadata }) => metadata.name === each));
  if (name) return t("`{name}` isn't one of the ready replicas.", { name });
  return replicaSet.status?.replicas === replicas.length
    ? undefined
    : t('The ReplicaSet `lift` still has too many Pods.');
};

export const decisions: Decisions<Call<[key: string]>> = {
  exercise: 'controllers/replicaset',
  listens: ['ReplicaSetController.sync'],
  async summarize(calls) {
    const patches = (call: Call, pod: string): boolean => podsWritten(call, 'patch').includes(pod);
    // The first sync patches all three original Pods, to adopt them.
    const release = calls.findLast((call) => patches(call, faultyPod) && !patches(call, 'lift-a'));
    const adoption = calls.findLast((call) => patches(call, 'spare'));
    const deletion = calls.findLast((call) => podsWritten(call, 'delete').length > 0);
    return calls
      .filter((call) => [release, adoption, deletion].includes(call))
      .map((call) => ({
        asked: `sync("${call.args[0]}")`,
        answered: joinItems([
          ...(call === release ? [t('releases {pod}', { pod: faultyPod })] : []),
          ...(call === adoption ? [t('adopts {pod}', { pod: 'spare' })] : []),
          ...podsWritten(call, 'create').map((pods) => t('scene::creates {pods}', { pods })),
          ...podsWritten(call, 'delete').map((pod) => t('deletes {pod}', { pod })),
        ]),
        meaning:
          call === deletion
            ? t('Your controller counted too many Pods, and chose the one that mattered least.')
            : t("Your controller compared the Pod's labels with the selector, and counted again."),
      }));
  },
};
