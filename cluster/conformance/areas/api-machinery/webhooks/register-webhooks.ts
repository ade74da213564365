import type { ConformanceClient } from '../../../conformance-client.ts';

export type WebhookConfigurationResource =
  'validatingwebhookconfigurations' | 'mutatingwebhookconfigurations';

/** The fields of a webhook that a check sets. `makeWebhook` fills in the rest. */
export interface WebhookOptions {
  readonly clientConfig: object;
  readonly resources: readonly string[];
  readonly operations?: readonly string[];
  readonly apiGroups?: readonly string[];
  readonly [field: string]: unknown;
}

/** Builds a webhook that by default applies only to the check's own namespace. */
export function makeWebhook(
  cluster: ConformanceClient,
  { resources, operations = ['CREATE'], apiGroups = [''], ...hook }: WebhookOptions,
  index = 0,
): object {
  return {
    name: `hook-${index}.example.com`,
    rules: [{ operations, apiGroups, apiVersions: ['*'], resources }],
    sideEffects: 'None',
    admissionReviewVersions: ['v1', 'v1beta1'],
    namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': cluster.namespace } },
    ...hook,
  };
}

/** Creates a webhook configuration for the duration of the check and returns its URL. */
export async function registerWebhooks(
  cluster: ConformanceClient,
  kind: WebhookConfigurationResource,
  hooks: readonly WebhookOptions[],
  name = cluster.namespace,
): Promise<string> {
  const url = cluster.url(kind, name);
  const webhooks = hooks.map((hook, i) => makeWebhook(cluster, hook, i));
  await cluster.create(kind, { metadata: { name, labels: { list: cluster.namespace } }, webhooks });
  return url;
}
