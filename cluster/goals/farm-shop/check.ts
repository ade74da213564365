import type { Deployment, Service } from 'course/kit';
import { t } from '../../../text/messages.ts';
import { checkReplicas } from '../engine/check-replicas.ts';
import type { GoalRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { canReachUrl } from '../engine/network/trace-request.ts';
import { findInManifest, listRevisions } from '../engine/releases.ts';
import { listReadyPods } from '../engine/workload-pods.ts';
import { installShop } from './install-shop.ts';

const name = 'farm-shop';

export const prepare: GoalRules['prepare'] = async (cluster) => {
  await installShop(cluster, 'image.tag=1,replicas=3,service.port=8080');
  await installShop(cluster, 'image.tag=2');
};

/**
 * The learner must fix the Helm release `farm-shop` so that it has three Pods and port 8080 again,
 * still on version 2.
 */
export const check: GoalRules['check'] = async (cluster) => {
  const liveMismatch = describeMismatch(
    await cluster.get('deployments', name),
    await cluster.get('services', name),
  );
  if (liveMismatch) return t('The shop {mismatch}.', { mismatch: liveMismatch });
  const deployed = (await listRevisions(cluster, name)).find(
    ({ info }) => info.status === 'deployed',
  );
  const releaseMismatch = describeMismatch(
    findInManifest(deployed, 'Deployment', name),
    findInManifest(deployed, 'Service', name),
  );
  if (releaseMismatch)
    return t('In the Helm release, the shop {mismatch}.', { mismatch: releaseMismatch });
  return (await checkReplicas(cluster, name, 3)) ?? checkReachable(cluster);
};

async function checkReachable(cluster: GoalCluster): Promise<string | undefined> {
  const pods = await listReadyPods(cluster, name);
  if (await canReachUrl(cluster, pods.slice(0, 1), `http://${name}:8080`, pods)) return undefined;
  return t('Customers get no response from the shop on port 8080 of its Service.');
}

/** Returns the first mismatch as a phrase that completes "The shop ...". */
function describeMismatch(deployment?: Deployment, service?: Service): string | undefined {
  if (!deployment) return t('shop::has no Deployment `{name}`', { name });
  if (!service?.spec?.ports?.some(({ port }) => port === 8080))
    return t('shop::has no Service on port 8080');
  if (deployment.spec?.replicas !== 3) return t("shop::isn't set to 3 replicas");
  const image = deployment.spec.template.spec?.containers[0]?.image;
  return image === 'web:2' ? undefined : t("shop::isn't on version 2");
}
