import { posix } from 'node:path';
import type { PersistentVolume } from 'course/kit';
import { msg, t } from '../../../text/messages.ts';
import type { GoalRules } from '../engine/goal.ts';
import { goalLabel } from '../engine/goal-label.ts';
import { toNanoValue } from '../engine/quantities.ts';
import { checkRequirements } from '../engine/requirements.ts';
import { readContainerFile, runInContainer } from '../engine/trials/container-exec.ts';
import { checkClaim, findClaimAt } from '../engine/volume-claims.ts';
import { waitForPods } from '../engine/wait-for-pods.ts';
import { createPodCheck, listOwnedPods } from '../engine/workload-pods.ts';

const volumeName = 'quarry-stones';

export const findConflict: GoalRules['findConflict'] = async (cluster) =>
  (await cluster.get('persistentvolumes', volumeName)) &&
  t('you already have a PersistentVolume "{name}", and the goal needs that name.', {
    name: volumeName,
  });

export const prepare: GoalRules['prepare'] = async (cluster) => {
  await waitForPods(cluster, 'quarry', 1);
  const [pod] = await listOwnedPods(cluster, await cluster.get('deployments', 'quarry'));
  const script = 'echo "40 blocks of granite" > "$POD_FILES/data/stones.txt"';
  if (!pod || (await runInContainer(cluster, { pod }, script)).exitCode !== 0)
    throw new Error(t("the quarry Pod can't write to its directory."));
};

/** Labels the learner's volume so that it's deleted with the goal. The task dictates its name. */
export const cleanUp: GoalRules['cleanUp'] = (cluster) =>
  cluster.patch('persistentvolumes', volumeName, {
    metadata: { labels: { [goalLabel]: cluster.namespace } },
  });

function checkVolume(
  checkSpec: (volume: PersistentVolume) => string | undefined,
): GoalRules['check'] {
  return async (cluster) => {
    const volume = await cluster.get('persistentvolumes', volumeName);
    if (!volume) return t('There is no PersistentVolume `{name}`.', { name: volumeName });
    return volume.metadata.deletionTimestamp
      ? t('The volume is being deleted.')
      : checkSpec(volume);
  };
}

function checkVolumeSpec({ spec }: PersistentVolume): string | undefined {
  if (posix.join(spec?.hostPath?.path ?? '', '/') !== '/goals/quarry/')
    return t("The volume doesn't use the `hostPath` `/goals/quarry`.");
  const size = String(spec?.capacity?.storage ?? 0);
  if (toNanoValue(size) !== toNanoValue('2Gi'))
    return t("The volume's capacity is {size}, not 2Gi.", { size });
  if (!spec?.accessModes?.includes('ReadWriteOnce'))
    return t("The volume doesn't have the access mode `ReadWriteOnce`.");
  return spec.storageClassName === 'quarry'
    ? undefined
    : t("The volume doesn't have the class name `quarry`.");
}

/**
 * The learner must replace the direct `hostPath` mount in `quarry` with a claim bound to a retained
 * PersistentVolume for the same directory.
 */
export const check = checkRequirements({
  [msg('Create the volume `quarry-stones`')]: checkVolume(checkVolumeSpec),
  [msg('Keep the volume if its claim is deleted')]: checkVolume(({ spec }) => {
    const policy = spec?.persistentVolumeReclaimPolicy;
    return policy === 'Retain'
      ? undefined
      : t('The volume has the reclaim policy `{policy}`.', { policy: policy! });
  }),
  [msg('Bind the claim `stones` to it')]: async (cluster) => {
    const bound = (await cluster.get('persistentvolumeclaims', 'stones'))?.spec?.volumeName;
    if (bound && bound !== volumeName)
      return t('The claim `stones` is bound to a different volume: `{volume}`.', { volume: bound });
    return checkClaim(cluster, 'stones', '1Gi');
  },
  [msg('Mount the claim, with its stones')]: createPodCheck('quarry', 1, async (pod, cluster) => {
    if (findClaimAt(pod, '/data', 'mason') !== 'stones')
      return t("In the container `mason`, `/data` isn't mounted from the claim `stones`.");
    const stones = await readContainerFile(
      cluster,
      { pod, container: 'mason' },
      '/data/stones.txt',
    );
    return stones ? undefined : t("The mason can't find `/data/stones.txt`.");
  }),
});
