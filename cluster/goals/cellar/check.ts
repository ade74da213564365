import type { PersistentVolume } from 'course/kit';
import type { Call } from '#scene';
import { t } from '../../../text/messages.ts';
import { checkReplicas } from '../engine/check-replicas.ts';
import type { Decisions } from '../engine/decisions.ts';
import type { GoalRules } from '../engine/goal.ts';
import { readGoalState, saveGoalState } from '../engine/goal-state.ts';
import { findMountedVolumes } from '../engine/mounted-volumes.ts';
import { suggestRestart } from '../engine/suggest-restart.ts';
import { readContainerFile } from '../engine/trials/container-exec.ts';
import { describeBinding, findBoundClaim, findWritten } from '../engine/volume-bindings.ts';
import { listReadyPods } from '../engine/workload-pods.ts';

const oldVolume = 'cellar-shelf';

export const prepare: GoalRules['prepare'] = async (cluster) => {
  await saveGoalState(cluster, (await cluster.get('persistentvolumes', oldVolume))!.metadata.uid);
  const isFilled = await cluster.waitFor(async () => {
    const pod = await cluster.get('pods', 'winemaker');
    return pod?.status?.containerStatuses?.[0]?.ready === true;
  });
  if (!isFilled) throw new Error(t("the Pod that fills the cellar didn't start."));
  await cluster.delete('pods', 'winemaker');
  await cluster.waitFor(async () => !(await cluster.get('pods', 'winemaker')));
};

/**
 * The learner must get the Deployment `cellar` to mount its old volume again, whose data (the
 * "wine") outlived a deleted claim.
 */
export const check: GoalRules['check'] = async (cluster) => {
  const uid = await readGoalState<string | null>(cluster, null);
  const isOriginal = ({ metadata }: PersistentVolume): boolean =>
    metadata?.name === oldVolume &&
    (uid === null || metadata.uid === uid) &&
    !metadata.deletionTimestamp;
  if (!(await cluster.list('persistentvolumes')).some(isOriginal))
    return suggestRestart(cluster, t('The original PersistentVolume has been deleted.'));
  const problem = await checkReplicas(cluster, 'cellar', 1);
  if (problem) return problem;
  const volumes = await findMountedVolumes(cluster, 'cellar', '/data');
  if (!volumes[0])
    return t(
      '`/data` has to be mounted through a claim, and that claim must not be `Terminating`.',
    );
  if (!volumes.some(isOriginal))
    return t('The claim at `/data` still points to the volume `{name}`, not the original.', {
      name: volumes[0].metadata!.name!,
    });
  for (const pod of await listReadyPods(cluster, 'cellar')) {
    for (const { name: container } of pod.spec?.containers ?? []) {
      if ((await readContainerFile(cluster, { pod, container }, '/data/wine.txt')) !== undefined)
        return undefined;
    }
  }
  return t('The Pod mounts the old volume, but finds no wine in `/data`.');
};

export const decisions: Decisions<Call> = {
  exercise: 'controllers/pv-binder',
  listens: ['VolumeBinder.sync'],
  async summarize(calls) {
    const bindings = calls.filter(findBoundClaim);
    const provisioning = bindings.find((call) => findWritten(call, 'create', 'persistentvolumes'));
    const recovery = bindings.findLast(
      (call) => call !== provisioning && call.wrote.some(({ key }) => key.endsWith(oldVolume)),
    );
    return [
      provisioning &&
        describeBinding(
          provisioning,
          t('a new volume'),
          t(
            '`sync` asks your `findVolume` which volume a claim should get. It skipped the old volume, so the claim got a new, empty one.',
          ),
        ),
      recovery &&
        describeBinding(
          recovery,
          oldVolume,
          t(
            "Once the old volume no longer had the deleted claim's uid, your `findVolume` picked it, and `sync` wrote the binding.",
          ),
        ),
    ];
  },
};
