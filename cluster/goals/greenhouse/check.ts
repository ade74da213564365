import type { ConfigMap, Deployment } from 'course/kit';
import type { Release } from '../../addons/helm/releases/release.ts';
import { checkDeployment } from '../engine/check-deployment.ts';
import { readEnvVar } from '../engine/network/app-pods.ts';
import { findInManifest, listRevisions } from '../engine/releases.ts';
import { checkRequirements } from '../engine/requirements.ts';
import { listReadyPods } from '../engine/workload-pods.ts';

const name = 'plant-shop';
const noReleaseMessage = `There is no deployed release \`${name}\` in this namespace.`;

/**
 * The learner must install the `shop` chart with the given values, then upgrade its image while
 * keeping the other values.
 */
export const check = checkRequirements({
  'Install version 1 with the three values': async (cluster) => {
    const revisions = await listRevisions(cluster, name);
    if (!revisions[0]) return noReleaseMessage;
    return revisions.some(isValidFirstInstall) ? undefined : checkRevision(revisions[0], 'web:1');
  },
  'Upgrade to version 2 with the same values': async (cluster) => {
    const [latest, ...earlier] = await listRevisions(cluster, name);
    if (!latest) return noReleaseMessage;
    if (earlier.some(isValidFirstInstall)) return checkRevision(latest, 'web:2');
    return "The release wasn't upgraded from version 1 with the three values.";
  },
  'Run 2 Pods on version 2 with the color green': async (cluster) => {
    const problem = await checkDeployment(cluster, name, { replicas: 2, image: 'web:2' });
    if (problem) return problem;
    for (const pod of await listReadyPods(cluster, name)) {
      const color = await readEnvVar(cluster, pod, 'COLOR');
      if (color !== 'green')
        return `The Pod \`${pod.metadata.name}\` started with \`COLOR=${color}\`.`;
    }
    return undefined;
  },
});

function isValidFirstInstall(release: Release): boolean {
  return checkRevision(release, 'web:1') === undefined;
}

/** Checks the rendered manifest, so it doesn't matter how the values were passed. */
function checkRevision(revision: Release, image: string): string | undefined {
  const { chart, version } = revision;
  const shop = findInManifest<Deployment>(revision, 'Deployment', name)?.spec;
  const mismatches = [
    chart.metadata.name !== 'shop' && "isn't from the chart `shop`",
    shop?.template?.spec?.containers?.[0]?.image !== image && `doesn't use the image \`${image}\``,
    shop?.replicas !== 2 && "isn't set to 2 replicas",
    findInManifest<ConfigMap>(revision, 'ConfigMap', name)?.data?.COLOR !== 'green' &&
      "doesn't set the color to `green`",
    findInManifest<Deployment>(revision, 'Deployment', `${name}-cache`) && 'has the cache enabled',
  ].filter((mismatch) => typeof mismatch === 'string');
  if (mismatches.length === 0) return undefined;
  return `Revision ${version} ${new Intl.ListFormat('en').format(mismatches)}.`;
}
