import { posix } from 'node:path';
import type { PersistentVolume } from 'course/kit';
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
  `you already have a PersistentVolume "${volumeName}", and the goal needs that name.`;

export const prepare: GoalRules['prepare'] = async (cluster) => {
  await waitForPods(cluster, 'quarry', 1);
  const [pod] = await listOwnedPods(cluster, await cluster.get('deployments', 'quarry'));
  const script = 'echo "40 blocks of granite" > "$POD_FILES/data/stones.txt"';
  if (!pod || (await runInContainer(cluster, { pod }, script)).exitCode !== 0)
    throw new Error("the quarry Pod can't write to its directory.");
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
    if (!volume) return `There is no PersistentVolume \`${volumeName}\`.`;
    return volume.metadata.deletionTimestamp ? 'The volume is being deleted.' : checkSpec(volume);
  };
}

function checkVolumeSpec({ spec }: PersistentVolume): string | undefined {
  if (posix.join(spec?.hostPath?.path ?? '', '/') !== '/goals/quarry/')
    return "The volume doesn't use the `hostPath` `/goals/quarry`.";
  const size = String(spec?.capacity?.storage ?? 0);
  if (toNanoValue(size) !== toNanoValue('2Gi')) return `The volume's capacity is ${size}, not 2Gi.`;
  if (!spec?.accessModes?.includes('ReadWriteOnce'))
    return "The volume doesn't have the access mode `ReadWriteOnce`.";
  return spec.storageClassName === 'quarry'
    ? undefined
    : "The volume doesn't have the class name `quarry`.";
}

/**
 * The learner must replace the direct `hostPath` mount in `quarry` with a claim bound to a retained
 * PersistentVolume for the same directory.
 */
export const check = checkRequirements({
  'Create the volume `quarry-stones`': checkVolume(checkVolumeSpec),
  'Keep the volume if its claim is deleted': checkVolume(({ spec }) => {
    const policy = spec?.persistentVolumeReclaimPolicy;
    return policy === 'Retain' ? undefined : `The volume has the reclaim policy \`${policy}\`.`;
  }),
  'Bind the claim `stones` to it': async (cluster) => {
    const bound = (await cluster.get('persistentvolumeclaims', 'stones'))?.spec?.volumeName;
    if (bound && bound !== volumeName)
      return `The claim \`stones\` is bound to a different volume: \`${bound}\`.`;
    return checkClaim(cluster, 'stones', '1Gi');
  },
  'Mount the claim, with its stones': createPodCheck('quarry', 1, async (pod, cluster) => {
    if (findClaimAt(pod, '/data', 'mason') !== 'stones')
      return "In the container `mason`, `/data` isn't mounted from the claim `stones`.";
    const stones = await readContainerFile(
      cluster,
      { pod, container: 'mason' },
      '/data/stones.txt',
    );
    return stones ? undefined : "The mason can't find `/data/stones.txt`.";
  }),
});
