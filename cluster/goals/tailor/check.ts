import type { Stored } from 'course/kit';
import { msg, t } from '../../../text/messages.ts';
import { checkDeployment } from '../engine/check-deployment.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { readEnvVar } from '../engine/network/app-pods.ts';
import { checkServiceRouting } from '../engine/network/service-traffic.ts';
import { checkRequirements } from '../engine/requirements.ts';
import { listReadyPods } from '../engine/workload-pods.ts';

const name = 'wedding-fitting';
/** Kustomize's hash suffixes use only these characters. */
const generatedNamePattern = /^wedding-cloth-[24-9bcdfghkmt]{10}$/;

/**
 * The learner must write and apply a Kustomize overlay that changes the base's names, replicas,
 * image, labels and generated ConfigMap.
 */
export const check = checkRequirements({
  [msg('Build `wedding-fitting` from the base with an overlay')]: async (cluster) => {
    const deployment = await cluster.get('deployments', name);
    if (!deployment) return t('There is no Deployment `{name}`.', { name });
    const origin = deployment.metadata.annotations?.['config.kubernetes.io/origin'];
    if (!origin) return t('The Deployment `{name}` has no origin annotation.', { name });
    if (/^path: .+\/fitting\.yaml$/m.test(origin)) return undefined;
    return t("The origin of `{name}` isn't a file `fitting.yaml` in another directory.", { name });
  },
  [msg('Give it 2 Pods running `web:2`')]: async (cluster) => {
    const problem = await checkDeployment(cluster, name, { replicas: 2, image: 'web:2' });
    if (problem) return problem;
    const { replicas, template } =
      readLastApplied(await cluster.get('deployments', name))?.spec ?? {};
    if (
      replicas === 2 &&
      template?.spec?.containers.some(({ image }) => `/${image}`.endsWith('/web:2'))
    )
      return undefined;
    return t("The overlay you applied doesn't specify 2 Pods with `web:2`.");
  },
  [msg('Set `CLOTH=silk` in the generated ConfigMap')]: async (cluster) => {
    const problem = await checkEnvVars(cluster, name, 'silk');
    if (problem) return problem;
    const [pod] = await listReadyPods(cluster, name);
    const used = (pod?.spec?.containers ?? [])
      .flatMap(({ envFrom = [] }) => envFrom)
      .map(({ configMapRef }) => configMapRef?.name ?? '')
      .find((each) => generatedNamePattern.test(each));
    const configMap = used ? readLastApplied(await cluster.get('configmaps', used)) : undefined;
    if (!configMap)
      return t("The silk doesn't come from a ConfigMap `wedding-cloth` with a hash in its name.");
    if (configMap.data?.CLOTH === 'silk') return undefined;
    return t('The overlay generated `{configMap}` without `CLOTH=silk`.', { configMap: used! });
  },
  [msg('Make the Service select them by `line=wedding`')]: async (cluster) => {
    const routingProblem = await checkServiceRouting(cluster, name, 8080, name);
    if (routingProblem || (await cluster.get('services', name))?.spec?.selector?.line === 'wedding')
      return routingProblem;
    return t("The Service `{name}` doesn't select by `line=wedding`.", { name });
  },
  [msg('Leave `fitting` unchanged')]: async (cluster) =>
    (await checkDeployment(cluster, 'fitting', { replicas: 1, image: 'web:1' })) ??
    (await checkEnvVars(cluster, 'fitting', 'wool')) ??
    checkServiceRouting(cluster, 'fitting', 8080, 'fitting'),
});

async function checkEnvVars(
  cluster: GoalCluster,
  deployment: string,
  cloth: string,
): Promise<string | undefined> {
  const pods = await listReadyPods(cluster, deployment);
  for (const pod of pods) {
    for (const [variable, expected] of Object.entries({ CLOTH: cloth, BUTTONS: 'horn' })) {
      if ((await readEnvVar(cluster, pod, variable)) !== expected)
        return t("The Pod `{pod}` doesn't have `{variable}={expected}`.", {
          pod: pod.metadata.name,
          variable,
          expected,
        });
    }
  }
  return pods.length > 0 ? undefined : t('No Pod of `{deployment}` is ready.', { deployment });
}

/**
 * Returns the object as it was last applied, without later manual edits. Only client-side
 * `kubectl apply` records this.
 */
function readLastApplied<T extends Pick<Stored, 'metadata'>>(object: T | undefined): T | undefined {
  const text = object?.metadata.annotations?.['kubectl.kubernetes.io/last-applied-configuration'];
  return text ? JSON.parse(text) : object;
}
