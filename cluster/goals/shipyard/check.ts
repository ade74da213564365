import type { Pod, Stored } from 'course/kit';
import { sum } from '../../../platform/index.ts';
import { t } from '../../../text/messages.ts';
import { checkDeployment } from '../engine/check-deployment.ts';
import type { StageRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { readGoalState, saveGoalState } from '../engine/goal-state.ts';
import { checkPods, listReadyPods, type PodCheck } from '../engine/workload-pods.ts';
import { checkPage } from './page.ts';
import { containsPassword, listImages } from './pod-images.ts';
import { createLargeLog, createProject } from './project.ts';

const name = 'shipyard';
const replicas = 2;
/** Far more than any `server.js`, and far less than Node.js. */
const maxNewBytes = 1_000_000;

/** The digests of the layers that version 1 had. */
type FirstLayers = readonly string[];

export const prepare: StageRules['prepare'] = async ({ connection }) => {
  createProject(connection.workspace!);
};

export const check: StageRules['check'] = (cluster) => checkApp(cluster, 'Ahoy, version 1');

export const laterStages: readonly StageRules[] = [
  {
    async prepare(cluster) {
      const pods = await listReadyPods(cluster, name);
      const digests = pods.flatMap((pod) => listLayers(pod, cluster)).map(({ digest }) => digest);
      await saveGoalState<FirstLayers>(cluster, digests);
      createLargeLog(cluster.connection.workspace!);
    },
    check: (cluster) => checkApp(cluster, 'Ahoy, version 2', addsSmallLayer),
  },
  // The learner may well call the fixed build version 3.
  { check: (cluster) => checkApp(cluster, 'Ahoy', hasNoPassword) },
];

/** Checks that the Service serves this text, from Pods that run an image that the learner loaded. */
async function checkApp(
  cluster: GoalCluster,
  text: string,
  ...checks: readonly PodCheck[]
): Promise<string | undefined> {
  const problem = await checkDeployment(cluster, name, { replicas });
  if (problem) return problem;
  const pods = await listReadyPods(cluster, name);
  return (
    (await checkPage(cluster, name, pods, text)) ??
    checkPods(cluster, pods, runsLoadedImage, ...checks)
  );
}

const runsLoadedImage: PodCheck = (pod, cluster) =>
  listImages(pod, cluster).length > 0
    ? undefined
    : t(
        "The Pod `{pod}` isn't running any of the images that `npx course cluster load` lists. If you loaded its tag again, it still runs the previous build.",
        {
          pod: pod.metadata.name,
        },
      );

const addsSmallLayer: PodCheck = async (pod, cluster) => {
  const firstLayers = await readGoalState<FirstLayers>(cluster);
  const added = listLayers(pod, cluster).filter(({ digest }) => !firstLayers.includes(digest));
  if (added.length === 0)
    return t('The image of `{pod}` has the same files as version 1.', { pod: pod.metadata.name });
  const bytes = sum(added.map(({ size }) => size));
  if (bytes <= maxNewBytes) return undefined;
  return t('A node that has version 1 would have to download {size} MB for version 2.', {
    size: (bytes / 1_000_000).toFixed(1),
  });
};

const hasNoPassword: PodCheck = async (pod, cluster) => {
  for (const image of listImages(pod, cluster)) {
    if (await containsPassword(image, cluster))
      return t('Anyone who has the image `{image}` can still read the password.', {
        image: image.names[0] ?? image.digest,
      });
  }
  return undefined;
};

function listLayers(pod: Stored<Pod>, cluster: GoalCluster) {
  return listImages(pod, cluster).flatMap(({ layers }) => layers);
}
