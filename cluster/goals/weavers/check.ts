import type { Container, PodSpec } from 'course/kit';
import { t } from '../../../text/messages.ts';
import type { GoalRules } from '../engine/goal.ts';
import { fetchPage } from '../engine/trials/app-checks.ts';
import { cacheTrial } from '../engine/trials/cache-trial.ts';
import { probeFailsInIsolation } from '../engine/trials/trial-pod.ts';
import { checkDeploymentPods, type PodCheck } from '../engine/workload-pods.ts';

/**
 * The learner must get the `weavers` Pod to generate `/cloth.html` and start, and count as ready
 * only when it serves that page.
 */
export const check: GoalRules['check'] = (cluster) =>
  checkDeploymentPods(cluster, 'weavers', 1, checkGeneratedPage);

const checkGeneratedPage: PodCheck = async (pod, cluster) => {
  const loom = pod.spec?.initContainers?.find(({ name }) => name === 'loom');
  if (!loom) return t('The container `loom` no longer runs before the shop opens.');
  const page = await fetchPage(cluster, pod, '/cloth.html');
  if (!page) return t("The Pod is ready, but it doesn't serve the page `/cloth.html`.");
  const patterns = Object.values((await cluster.get('configmaps', 'patterns'))?.data ?? {});
  if (!usesPatterns(loom, pod.spec!) || !patterns.some((text) => page.body.includes(text.trim())))
    return t("The loom doesn't generate the page from the ConfigMap `patterns`.");
  const probe = page.server.readinessProbe;
  const tryWithoutLoom = async () =>
    probe && probeFailsInIsolation(cluster, pod, page.server, probe);
  if (await cacheTrial(cluster, pod.metadata.uid, tryWithoutLoom)) return undefined;
  return t('The Pod would be ready even if the loom generated no page.');
};

/**
 * Returns whether the container uses the `patterns` ConfigMap, as files or as environment
 * variables.
 */
function usesPatterns(loom: Container, { volumes = [] }: PodSpec): boolean {
  const { volumeMounts = [], env = [], envFrom = [] } = loom;
  const mounted = volumes.filter(({ name }) => volumeMounts.some((mount) => mount.name === name));
  const projected = mounted.flatMap((volume) => volume.projected?.sources ?? []);
  return [
    ...[...mounted, ...projected].map(({ configMap }) => configMap),
    ...env.map(({ valueFrom }) => valueFrom?.configMapKeyRef),
    ...envFrom.map(({ configMapRef }) => configMapRef),
  ].some((source) => source?.name === 'patterns');
}
