import type { Container, Pod, Stored } from 'course/kit';
import { checkDeployment } from '../engine/check-deployment.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { readEnvVar } from '../engine/network/app-pods.ts';
import { checkRequirements } from '../engine/requirements.ts';
import { readContainerFile } from '../engine/trials/container-exec.ts';
import { findMountAt } from '../engine/volume-claims.ts';
import { listReadyPods } from '../engine/workload-pods.ts';

const [variable, hours] = ['HOURS', '8-18'];
const [path, code] = ['/etc/safe/code', 'aspirin-42'];

export const check = checkRequirements({
  'Create the ConfigMap `opening` with the hours': async (cluster) => {
    const map = await cluster.get('configmaps', 'opening');
    if (!map) return 'There is no ConfigMap `opening`.';
    return tellOther(`The key \`${variable}\` in \`opening\``, map.data?.[variable], hours);
  },
  'Create the Secret `safe` with the code': async (cluster) => {
    const secret = await cluster.get('secrets', 'safe');
    if (!secret) return 'There is no Secret `safe`.';
    const value = secret.data?.code && Buffer.from(secret.data.code, 'base64').toString();
    return tellOther('The key `code` in `safe`', value, code);
  },
  'Set the variable `HOURS` from the ConfigMap': (cluster) =>
    askCounter(cluster, async (pod, container) => {
      if (!takesFromOpening(container, variable))
        return `The container \`counter\` doesn't get the variable \`${variable}\` from \`opening\`.`;
      const value = await readEnvVar(cluster, pod, variable);
      return tellOther(`In the running container, \`${variable}\``, value, hours);
    }),
  'Mount `/etc/safe/code` from the Secret': (cluster) =>
    askCounter(cluster, async (pod, container) => {
      if (!mountsSafe(pod, container))
        return `In the container \`counter\`, \`${path}\` isn't mounted from \`safe\`.`;
      const text = await readContainerFile(cluster, { pod, container: container.name }, path);
      return tellOther(`In the running container, \`${path}\``, text, code);
    }),
});

function tellOther(what: string, found: string | undefined, wanted: string): string | undefined {
  if (found === wanted) return undefined;
  if (!found) return `${what} is missing or empty.`;
  return `${what} contains \`${JSON.stringify(found)}\` instead of \`"${wanted}"\`.`;
}

async function askCounter(
  cluster: GoalCluster,
  ask: (pod: Stored<Pod>, container: Container) => Promise<string | undefined>,
): Promise<string | undefined> {
  const problem = await checkDeployment(cluster, 'pharmacy');
  if (problem) return problem;
  const [pod] = await listReadyPods(cluster, 'pharmacy');
  const container = pod?.spec?.containers.find(({ name }) => name === 'counter');
  return pod && container ? ask(pod, container) : 'No Pod has a container `counter`.';
}

/** A value can also be `$(OTHER)`, which names an earlier variable. */
function takesFromOpening({ env = [], envFrom = [] }: Partial<Container>, name: string): boolean {
  const at = env.findLastIndex((each) => each.name === name);
  if (at < 0) return envFrom.some(({ configMapRef }) => configMapRef?.name === 'opening');
  const [, other] = /^\$\((.+)\)$/.exec(env[at]?.value ?? '') ?? [];
  if (other) return takesFromOpening({ env: env.slice(0, at), envFrom }, other);
  return env[at]?.valueFrom?.configMapKeyRef?.name === 'opening';
}

function mountsSafe(pod: Stored<Pod>, container: Container): boolean {
  const mount = findMountAt(pod, path, container.name);
  const { secret, projected } = pod.spec?.volumes?.find(({ name }) => name === mount?.name) ?? {};
  const sources = projected?.sources ?? [];
  return secret?.secretName === 'safe' || sources.some((each) => each.secret?.name === 'safe');
}
