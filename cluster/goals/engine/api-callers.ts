// API callers are Pods that a goal runs to send requests to the apiserver, each under its own
// ServiceAccount.

import { t } from '../../../text/messages.ts';
import { checkRunning } from './check-deployment.ts';
import type { GoalCluster } from './goal-cluster.ts';
import { serviceAccountPath } from './goal-scripts.ts';
import { buildWorkload } from './pod-template.ts';
import { findContainerByCommand } from './trials/app-checks.ts';
import { cacheTrial } from './trials/cache-trial.ts';
import { readContainerFile } from './trials/container-exec.ts';
import { hasPermission, serviceAccountUser } from './trials/permissions.ts';
import { listReadyPods } from './workload-pods.ts';

/** Creates a ServiceAccount and a Deployment for each name. */
export async function startCallers(
  cluster: GoalCluster,
  names: readonly string[],
  script: string,
): Promise<void> {
  const command = ['sh', '-c', script];
  for (const name of names) {
    const spec = { serviceAccountName: name, containers: [{ name, image: 'busybox', command }] };
    await cluster.create('serviceaccounts', { metadata: { name } });
    await cluster.create('deployments', buildWorkload(name, spec));
  }
}

/**
 * Checks that a caller still runs its original script, can list ConfigMaps and passes `checkUser`.
 * Returns the first problem.
 */
export async function checkCaller(
  cluster: GoalCluster,
  name: string,
  script: string,
  checkUser: (user: string) => Promise<string | undefined>,
): Promise<string | undefined> {
  const problem = await checkRunning(cluster, name);
  if (problem) return problem;
  const commandLine = script.replace(/\s+/g, ' ');
  for (const pod of await listReadyPods(cluster, name)) {
    const container = findContainerByCommand(pod, commandLine)?.name;
    if (!container) return t('The code of the program `{name}` has changed.', { name });
    const user = serviceAccountUser(cluster.namespace, pod.spec?.serviceAccountName ?? 'default');
    const token = await cacheTrial(cluster, [pod.metadata.uid, 'token'], () =>
      readContainerFile(cluster, { pod, container }, `${serviceAccountPath}/token`),
    );
    if (!token || !(await hasPermission(cluster, user, { verb: 'list', resource: 'configmaps' })))
      return t('The program `{name}` can no longer read the ConfigMaps.', { name });
    const problem = await checkUser(user);
    if (problem) return problem;
  }
  return undefined;
}
