import type { ContainerStatus, Pod } from 'course/kit';
import type { ActionsCall } from '#scene';
import { t } from '../../../text/messages.ts';
import type { Decisions } from '../engine/decisions.ts';
import type { GoalRules } from '../engine/goal.ts';
import { readGoalState, saveGoalState } from '../engine/goal-state.ts';
import { suggestRestart } from '../engine/suggest-restart.ts';
import { readLog } from '../engine/trials/container-exec.ts';
import { waitForPod } from '../engine/wait-for-pods.ts';

interface State {
  /** A container's ID changes if it restarts or its Pod is replaced. */
  readonly firingId: string | undefined;
}

export const prepare: GoalRules['prepare'] = async (cluster) => {
  const pod = await waitForPod(cluster, 'kiln');
  await saveGoalState<State>(cluster, { firingId: findRunning(pod, 'firing')?.containerID });
  await cluster.patch('configmaps', 'settings', { data: { unit: 'Celsius' } });
};

/** The runtime gives this reason for a container that was running when its machine shut down. */
export const isLostInRestart: GoalRules['isLostInRestart'] = async (cluster) => {
  const statuses = (await cluster.get('pods', 'kiln'))?.status?.containerStatuses ?? [];
  return statuses.some(({ state }) => state?.terminated?.reason === 'Unknown');
};

/** `gauge` must have started again, beside the original `firing`. */
export const check: GoalRules['check'] = async (cluster) => {
  const { firingId } = await readGoalState<State>(cluster);
  const pod = await cluster.get('pods', 'kiln');
  if (!pod || findRunning(pod, 'firing')?.containerID !== firingId)
    return suggestRestart(cluster, t('The firing was interrupted.'));
  if (!findRunning(pod, 'gauge'))
    return suggestRestart(
      cluster,
      t(
        "`gauge` isn't running. If it doesn't come back in a few seconds, the restart policy keeps it stopped.",
      ),
    );
  if (!(await readLog(cluster, { pod, container: 'gauge' })).includes('Celsius'))
    return t("`gauge` isn't measuring in Celsius.");
  // A status lags behind the spec, so `firing` may be about to be replaced too.
  return pod.spec?.containers[0]?.image === 'busybox:1.36.0'
    ? undefined
    : suggestRestart(cluster, t('The firing was interrupted.'));
};

export const decisions: Decisions<ActionsCall> = {
  exercise: 'kubelet/compute-pod-actions',
  listens: ['computePodActions'],
  async summarize(calls) {
    const call = calls.findLast(({ result }) => result.kill.length > 0 && result.start.length > 0);
    if (!call) return [];
    const [{ metadata, spec }, { containers }] = call.args;
    const { kill, start, createSandbox } = call.result;
    const killed = kill.map(
      ({ id, reason }) => `${containers.find((each) => each.id === id)?.name} (${reason})`,
    );
    return [
      {
        asked: t('computePodActions(Pod {name} with gauge on {image}, …)', {
          name: String(metadata?.name),
          image: String(spec?.containers[1]?.image),
        }),
        answered: `kill: [${killed.join(', ')}], start: [${start.join(', ')}], createSandbox: ${createSandbox}`,
        meaning: t(
          "Your function compared each container's hash with the spec, to choose which ones to replace.",
        ),
      },
    ];
  },
};

function findRunning({ status }: Pod, container: string): ContainerStatus | undefined {
  return status?.containerStatuses?.find(({ name, state }) => name === container && state?.running);
}
