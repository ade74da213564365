import { msg, t } from '../../../text/messages.ts';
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
const readVerbs = ['get', 'list', 'watch'];
const requiredPermissions = [
  ...['pods', 'deployments.apps'].flatMap((resource) =>
    readVerbs.map((verb) => ({ verb, resource })),
  ),
  { verb: 'get', resource: 'pods/log' },
];
const tokenPath = '/var/run/secrets/kubernetes.io/serviceaccount/token';

/**
 * The learner must run `inspector` under its own ServiceAccount, which can only read the
 * namespace's Pods, Pod logs and Deployments.
 */
export const check = checkRequirements({
  [msg('Create the ServiceAccount `inspector`')]: async (cluster) =>
    (await cluster.get('serviceaccounts', name))
      ? undefined
      : t('There is no ServiceAccount `inspector`.'),
  [msg('Let it read Pods, Pod logs and Deployments')]: checkRequiredPermissions,
  [msg('Grant nothing else, to it or to other accounts')]: async (cluster) =>
    (await checkRequiredPermissions(cluster)) ??
    (await checkExcessPermissions(cluster, user, t('The account `inspector`'), isAllowed)) ??
    checkDefaultAccount(cluster),
  [msg('Run the Pods as this account, with its token')]: async (cluster) => {
    const problem = await checkDeployment(cluster, name);
    if (problem) return problem;
    for (const pod of await listReadyPods(cluster, name)) {
      const account = pod.spec?.serviceAccountName ?? 'default';
      if (account !== name)
        return t('The Pod `{pod}` runs as `{account}`.', { pod: pod.metadata.name, account });
      if (!(await readContainerFile(cluster, { pod }, tokenPath)))
        return t('The Pod `{pod}` has no token at `{tokenPath}`.', {
          pod: pod.metadata.name,
          tokenPath,
        });
    }
    return undefined;
  },
});

async function checkRequiredPermissions(cluster: GoalCluster): Promise<string | undefined> {
  for (const permission of requiredPermissions) {
    if (!(await hasPermission(cluster, user, permission)))
      return t("The account `inspector` isn't allowed to `{verb}` `{resource}`.", {
        verb: permission.verb,
        resource: permission.resource,
      });
  }
  return undefined;
}

/**
 * Also accepts `list` and `watch` on logs. They have no effect, but a single rule for all three
 * resources grants them.
 */
function isAllowed({ verb, resource, namespace }: Permission): boolean {
  return (
    namespace === name &&
    readVerbs.includes(verb) &&
    requiredPermissions.some((w) => w.resource === resource)
  );
}

async function checkDefaultAccount(cluster: GoalCluster): Promise<string | undefined> {
  for (const permission of requiredPermissions) {
    if (await hasPermission(cluster, serviceAccountUser(name, 'default'), permission))
      return t('The account `default` is also allowed to `{verb}` `{resource}`.', {
        verb: permission.verb,
        resource: permission.resource,
      });
  }
  return undefined;
}
