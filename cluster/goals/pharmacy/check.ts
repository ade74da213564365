import type { Container, Pod, Stored } from 'course/kit';
import { msg, t } from '../../../text/messages.ts';
import { checkDeployment } from '../engine/check-deployment.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { readEnvVar } from '../engine/network/app-pods.ts';
import { checkRequirements } from '../engine/requirements.ts';
import { readContainerFile } from '../engine/trials/container-exec.ts';
import { findMountAt } from '../engine/volume-claims.ts';
import { listReadyPods } from '../engine/workload-pods.ts';

const variable = 'HOURS';
const hours = '8-18';
const path = '/etc/safe/code';
const code = 'aspirin-42';

/**
 * The learner must give `pharmacy` an environment variable from a ConfigMap and a file from a
 * Secret.
 */
export const check = checkRequirements({
  [msg('Create the ConfigMap `opening` with the hours')]: async (cluster) => {
    const map = await cluster.get('configmaps', 'opening');
    if (!map) return t('There is no ConfigMap `opening`.');
    return checkValue(
      t('The key `{variable}` in `opening`', { variable }),
      map.data?.[variable],
      hours,
    );
  },
  [msg('Create the Secret `safe` with the code')]: async (cluster) => {
    const secret = await cluster.get('secrets', 'safe');
    if (!secret) return t('There is no Secret `safe`.');
    const value = secret.data?.code && Buffer.from(secret.data.code, 'base64').toString();
    return checkValue(t('The key `code` in `safe`'), value, code);
  },
  [msg('Set the variable `HOURS` from the ConfigMap')]: (cluster) =>
    withCounterContainer(cluster, async (pod, container) => {
      if (!comesFromConfigMap(container, variable))
        return t("The container `counter` doesn't get the variable `{variable}` from `opening`.", {
          variable,
        });
      const value = await readEnvVar(cluster, pod, variable);
      return checkValue(t('In the running container, `{name}`', { name: variable }), value, hours);
    }),
  [msg('Mount `/etc/safe/code` from the Secret')]: (cluster) =>
    withCounterContainer(cluster, async (pod, container) => {
      if (!mountsSecret(pod, container))
        return t("In the container `counter`, `{path}` isn't mounted from `safe`.", { path });
      const text = await readContainerFile(cluster, { pod, container: container.name }, path);
      return checkValue(t('In the running container, `{name}`', { name: path }), text, code);
    }),
});

function checkValue(
  subject: string,
  actual: string | undefined,
  expected: string,
): string | undefined {
  if (actual === expected) return undefined;
  if (!actual) return t('{subject} is missing or empty.', { subject });
  return t('{subject} contains `{actual}` instead of `"{expected}"`.', {
    subject,
    actual: JSON.stringify(actual),
    expected,
  });
}

async function withCounterContainer(
  cluster: GoalCluster,
  checkContainer: (pod: Stored<Pod>, container: Container) => Promise<string | undefined>,
): Promise<string | undefined> {
  const problem = await checkDeployment(cluster, 'pharmacy');
  if (problem) return problem;
  const [pod] = await listReadyPods(cluster, 'pharmacy');
  const container = pod?.spec?.containers.find(({ name }) => name === 'counter');
  return pod && container ? checkContainer(pod, container) : t('No Pod has a container `counter`.');
}

/**
 * Returns whether the variable comes from the ConfigMap `opening`, following `$(OTHER)` references
 * to earlier variables.
 */
function comesFromConfigMap({ env = [], envFrom = [] }: Partial<Container>, name: string): boolean {
  const index = env.findLastIndex((each) => each.name === name);
  if (index < 0) return envFrom.some(({ configMapRef }) => configMapRef?.name === 'opening');
  const [, referenced] = /^\$\((.+)\)$/.exec(env[index]?.value ?? '') ?? [];
  if (referenced) return comesFromConfigMap({ env: env.slice(0, index), envFrom }, referenced);
  return env[index]?.valueFrom?.configMapKeyRef?.name === 'opening';
}

function mountsSecret(pod: Stored<Pod>, container: Container): boolean {
  const mount = findMountAt(pod, path, container.name);
  const { secret, projected } = pod.spec?.volumes?.find(({ name }) => name === mount?.name) ?? {};
  const sources = projected?.sources ?? [];
  return secret?.secretName === 'safe' || sources.some((each) => each.secret?.name === 'safe');
}
