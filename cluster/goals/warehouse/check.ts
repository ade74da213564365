import { apiResources, type ResourceName, type Webhook } from 'course/kit';
import { t } from '../../../text/messages.ts';
import { checkReplicas } from '../engine/check-replicas.ts';
import type { GoalRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';

const name = 'warehouse';

/**
 * `scope` is what exempts nodes and other cluster-scoped objects from the webhook. The namespace
 * selector doesn't.
 */
const inspector: Webhook = {
  name: 'inspector.warehouse.example',
  admissionReviewVersions: ['v1'],
  sideEffects: 'None',
  failurePolicy: 'Fail',
  clientConfig: { service: { namespace: name, name: 'inspector' } },
  namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': name } },
  rules: [
    {
      operations: ['CREATE', 'UPDATE'],
      apiGroups: ['*'],
      apiVersions: ['*'],
      resources: ['*'],
      scope: 'Namespaced',
    },
  ],
};

/** Installs the webhook and then deletes the Pods, as if their nodes had been replaced. */
export const prepare: GoalRules['prepare'] = async (cluster) => {
  await cluster.waitFor(async () => !(await checkReplicas(cluster, name, 2)));
  await cluster.patch('validatingwebhookconfigurations', 'warehouse-inspector', {
    webhooks: [inspector],
  });
  await cluster.waitFor(async () => Boolean(await findRejection(cluster, 'configmaps')));
  for (const { metadata } of await cluster.list('pods'))
    await cluster.delete('pods', metadata.name);
  await cluster.waitFor(async () => (await cluster.list('pods')).length === 0);
};

const defaultBackend = { service: { name, port: { number: 80 } } };
const inspected = { services: { ports: [{ port: 80 }] }, ingresses: { defaultBackend } };

/**
 * The learner must make the namespace admit Pods and ConfigMaps again, while the unavailable
 * webhook still blocks Services and Ingresses.
 */
export const check: GoalRules['check'] = async (cluster) => {
  if (await findRejection(cluster, 'configmaps')) return t('The warehouse rejects new ConfigMaps.');
  for (const resource of ['services', 'ingresses'] as const) {
    const { kind } = apiResources[resource];
    const rejection = await findRejection(cluster, resource, inspected[resource]);
    if (!rejection) return t('A new {kind} is accepted without an inspection.', { kind });
    if (!rejection.includes('webhook'))
      return t('A new {kind} is rejected, but the inspector is never asked.', { kind });
    if (!(await findRejection(cluster, resource, inspected[resource], { app: name })))
      return t('A new {kind} with the label `app={name}` is accepted without an inspection.', {
        kind,
        name,
      });
  }
  if (await findRejection(cluster, 'pods', { containers: [{ name: 'packer', image: 'web:1' }] }))
    return t('The warehouse rejects new Pods.');
  return checkReplicas(cluster, name, 2);
};

/**
 * Dry-runs the creation of an object. Returns the apiserver's error message, or undefined if it's
 * accepted.
 */
async function findRejection(
  cluster: GoalCluster,
  resource: ResourceName,
  spec?: object,
  labels?: object,
): Promise<string | undefined> {
  const metadata = { generateName: 'sample-', labels };
  const result = await cluster.dryRun(resource, { metadata, spec });
  return typeof result === 'object' ? undefined : (result ?? 'the namespace is missing');
}
