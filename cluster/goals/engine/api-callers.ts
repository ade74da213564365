// Programs of a goal that call the apiserver, each under a ServiceAccount of its own name.
import { tellStopped } from './deployed-pods.ts';
import type { GoalCluster } from './goal-cluster.ts';
import { listOwnPods } from './own-pods.ts';
import { findCommand } from './trials/at-work.ts';
import { readFileIn } from './trials/inside.ts';
import { rememberTrial } from './trials/remember-trial.ts';
import { accountUser, can } from './trials/rights.ts';

const folder = '/var/run/secrets/kubernetes.io/serviceaccount';

/** In `loop`, `ask QUERY` asks for the ConfigMaps of the Pod's namespace. */
function writeScript(namespace: string, loop: string): string {
  return `account="$POD_FILES${folder}"
ask() {
  curl -sf -o /dev/null --cacert "$account/ca.crt" \\
    -H "Authorization: Bearer $(cat "$account/token")" \\
    "https://kubernetes.default.svc/api/v1/namespaces/${namespace}/configmaps$1"
}
while true; do ${loop}; done`;
}

/** Creates an account and a Deployment for each name. */
export async function startCallers(
  cluster: GoalCluster,
  names: readonly string[],
  loop: string,
): Promise<void> {
  const command = ['sh', '-c', writeScript(cluster.namespace, loop)];
  for (const name of names) {
    const labels = { app: name };
    const spec = { serviceAccountName: name, containers: [{ name, image: 'busybox', command }] };
    await cluster.create('serviceaccounts', { metadata: { name } });
    await cluster.create('deployments', {
      metadata: { name },
      spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec } },
    });
  }
}

/** What is missing until a program runs as it was started, gets its list, and passes `tell`, which gets its user. */
export async function tellWrongCaller(
  cluster: GoalCluster,
  name: string,
  loop: string,
  tell: (user: string) => Promise<string | undefined>,
): Promise<string | undefined> {
  const stopped = await tellStopped(cluster, name);
  if (stopped) return stopped;
  const line = writeScript(cluster.namespace, loop).replace(/\s+/g, ' ');
  for (const pod of await listOwnPods(cluster, name)) {
    const container = findCommand(pod, line)?.name;
    if (!container) return `The code of the program \`${name}\` has changed.`;
    const user = accountUser(cluster.namespace, pod.spec?.serviceAccountName ?? 'default');
    const token = await rememberTrial(cluster, [pod.metadata.uid, 'token'], () =>
      readFileIn(cluster, { pod, container }, `${folder}/token`),
    );
    if (!token || !(await can(cluster, user, { verb: 'list', resource: 'configmaps' })))
      return `The program \`${name}\` can no longer read the ConfigMaps.`;
    const wrong = await tell(user);
    if (wrong) return wrong;
  }
  return undefined;
}
