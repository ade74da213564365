import { checkDeployment } from '../engine/check-deployment.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { listOwnPods } from '../engine/own-pods.ts';
import { checkRequirements } from '../engine/requirements.ts';
import { readFileIn } from '../engine/trials/inside.ts';
import { accountUser, can, type Right, tellExtraRight } from '../engine/trials/rights.ts';

const name = 'inspector';
const user = accountUser(name, name);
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
    (await tellExtraRight(cluster, user, 'The account `inspector`', isWanted)) ??
    tellSharedRight(cluster),
  'Run the Pods as this account, with its token': async (cluster) => {
    const problem = await checkDeployment(cluster, name);
    if (problem) return problem;
    for (const pod of await listOwnPods(cluster, name)) {
      const account = pod.spec?.serviceAccountName ?? 'default';
      if (account !== name) return `The Pod \`${pod.metadata.name}\` runs as \`${account}\`.`;
      if (!(await readFileIn(cluster, { pod }, token)))
        return `The Pod \`${pod.metadata.name}\` has no token at \`${token}\`.`;
    }
    return undefined;
  },
});

async function tellLackingRight(cluster: GoalCluster): Promise<string | undefined> {
  for (const right of wanted)
    if (!(await can(cluster, user, right)))
      return `The account \`inspector\` isn't allowed to \`${right.verb}\` \`${right.resource}\`.`;
  return undefined;
}

/** One rule for all three resources also has `list` and `watch` for logs, which mean nothing. */
function isWanted({ verb, resource, namespace }: Right): boolean {
  return namespace === name && reads.includes(verb) && wanted.some((w) => w.resource === resource);
}

async function tellSharedRight(cluster: GoalCluster): Promise<string | undefined> {
  for (const right of wanted)
    if (await can(cluster, accountUser(name, 'default'), right))
      return `The account \`default\` is also allowed to \`${right.verb}\` \`${right.resource}\`.`;
  return undefined;
}
