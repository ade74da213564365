import type { PersistentVolume } from 'course/kit';
import type { GoalRules } from '../engine/goal.ts';
import { tellMissingPods } from '../engine/missing-pods.ts';
import { findMountedVolumes } from '../engine/mounted-volumes.ts';
import { listOwnPods } from '../engine/own-pods.ts';
import { readFileIn } from '../engine/trials/inside.ts';

export const prepare: GoalRules['prepare'] = async (cluster) => {
  const isFilled = await cluster.waitFor(async () => {
    const pod = await cluster.get('pods', 'winemaker');
    return pod?.status?.containerStatuses?.[0]?.ready === true;
  });
  if (!isFilled) throw new Error("the Pod that fills the cellar didn't start.");
  await cluster.delete('pods', 'winemaker');
  await cluster.waitFor(async () => !(await cluster.get('pods', 'winemaker')));
};

const hasWine = ({ spec }: PersistentVolume): boolean => spec?.hostPath?.path === '/goals/cellar';

export const check: GoalRules['check'] = async (cluster) => {
  if (!(await cluster.list('persistentvolumes')).some(hasWine))
    return 'No PersistentVolume holds the wine anymore. Create one, or restart this goal.';
  const missing = await tellMissingPods(cluster, 'cellar', 1);
  if (missing) return missing;
  const volumes = await findMountedVolumes(cluster, 'cellar', '/data');
  if (!volumes.some(hasWine)) return "`/data` isn't mounted from the volume that holds the wine.";
  for (const pod of await listOwnPods(cluster, 'cellar'))
    for (const { name: container } of pod.spec?.containers ?? [])
      if (await readFileIn(cluster, { pod, container }, '/data/wine.txt')) return undefined;
  return 'The Pod mounts the old volume, but finds no wine in `/data`.';
};
