import type { ConformanceClient } from '../../../conformance-client.ts';

export type ConfigurationKind = 'validatingwebhookconfigurations' | 'mutatingwebhookconfigurations';

/** What a check wants of one webhook, besides what all have. */
export interface Hook {
  readonly clientConfig: object;
  readonly resources: readonly string[];
  readonly operations?: readonly string[];
  readonly apiGroups?: readonly string[];
  readonly [field: string]: unknown;
}

/** A webhook that has a say in the check's own namespace only. */
export function makeHook(
  cluster: ConformanceClient,
  { resources, operations = ['CREATE'], apiGroups = [''], ...hook }: Hook,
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

/** Configures webhooks, which are gone when the check is over. Gives the URL of the configuration. */
export async function configure(
  cluster: ConformanceClient,
  kind: ConfigurationKind,
  hooks: readonly Hook[],
  name = cluster.namespace,
): Promise<string> {
  const url = cluster.url(kind, name);
  cluster.deferDelete(url);
  const webhooks = hooks.map((hook, i) => makeHook(cluster, hook, i));
  await cluster.create(kind, { metadata: { name, labels: { list: cluster.namespace } }, webhooks });
  return url;
}
