import { checkDeployment } from '../engine/check-deployment.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { checkRequirements } from '../engine/requirements.ts';
import { readContainerFile } from '../engine/trials/container-exec.ts';
import {
  checkExcessPermissions,
  hasPermission,
  type Permission,
  serviceAccountUser,
} from '../engine/trials/permissions.ts';
import { listReadyPods } from '../engine/workload-pods.ts';

const name = 'inspector';
const user = serviceAccountUser(name, name);
const reads = ['get', 'list', 'watch'];
const wanted = [
  ...['pods', 'deployments.apps'].flatMap((resource) => reads.map((verb) => ({ verb, resource }))),
  { verb: 'get', resource: 'pods/log' },
];
const token = '/var/run/secrets/kubernetes.io/serviceaccount/token';

export const check = checkRequirements({
  'Create the ServiceAccount `inspector`': async (cluster) =>
    (await cluster.get('serviceaccounts', name))
      ? undefined
      : 'There is no ServiceAccount `inspector`.',
  'Let it read Pods, Pod logs and Deployments': tellLackingRight,
  'Grant nothing else, to it or to other accounts': async (cluster) =>
    (await tellLackingRight(cluster)) ??
    (await checkExcessPermissions(cluster, user, 'The account `inspector`', isWanted)) ??
    tellSharedRight(cluster),
  'Run the Pods as this account, with its token': async (cluster) => {
    const problem = await checkDeployment(cluster, name);
    if (problem) return problem;
    for (const pod of await listReadyPods(cluster, name)) {
      const account = pod.spec?.serviceAccountName ?? 'default';
      if (account !== name) return `The Pod \`${pod.metadata.name}\` runs as \`${account}\`.`;
      if (!(await readContainerFile(cluster, { pod }, token)))
        return `The Pod \`${pod.metadata.name}\` has no token at \`${token}\`.`;
    }
    return undefined;
  },
});

async function tellLackingRight(cluster: GoalCluster): Promise<string | undefined> {
  for (const right of wanted)
    if (!(await hasPermission(cluster, user, right)))
      return `The account \`inspector\` isn't allowed to \`${right.verb}\` \`${right.resource}\`.`;
  return undefined;
}

/** One rule for all three resources also has `list` and `watch` for logs, which mean nothing. */
function isWanted({ verb, resource, namespace }: Permission): boolean {
  return namespace === name && reads.includes(verb) && wanted.some((w) => w.resource === resource);
}

async function tellSharedRight(cluster: GoalCluster): Promise<string | undefined> {
  for (const right of wanted)
    if (await hasPermission(cluster, serviceAccountUser(name, 'default'), right))
      return `The account \`default\` is also allowed to \`${right.verb}\` \`${right.resource}\`.`;
  return undefined;
}
