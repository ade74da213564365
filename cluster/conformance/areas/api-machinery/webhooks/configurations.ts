import type { ConformanceCheck } from '../../../conformance-check.ts';
import type { ConformanceClient } from '../../../conformance-client.ts';
import {
  makeWebhook,
  registerWebhooks,
  type WebhookConfigurationResource,
  type WebhookOptions,
} from './register-webhooks.ts';
import { startWebhookServer } from './webhook-server.ts';

const prefix = 'AdmissionWebhook [Privileged:ClusterAdmin]';
const suspect = 'apiserver/admission';

/**
 * A validating or mutating webhook, with the ConfigMap data that triggers a visible reaction from
 * it.
 */
interface WebhookType {
  readonly label: string;
  readonly kind: WebhookConfigurationResource;
  readonly path: string;
  readonly data: object;
}

const webhookTypes: readonly WebhookType[] = [
  {
    label: 'validating',
    kind: 'validatingwebhookconfigurations',
    path: '/configmaps',
    data: { 'webhook-e2e-test': 'webhook-disallow' },
  },
  {
    label: 'mutating',
    kind: 'mutatingwebhookconfigurations',
    path: '/mutating-configmaps',
    data: { 'mutation-start': 'yes' },
  },
];

/**
 * Checks for the webhook configuration objects themselves. Upstream:
 * test/e2e/apimachinery/webhook.go.
 */
export const webhookConfigurationChecks: readonly ConformanceCheck[] = [
  {
    name: `${prefix} should include webhook resources in discovery documents`,
    async run(cluster) {
      const group = 'admissionregistration.k8s.io';
      const { groups } = await cluster.get('/apis');
      cluster.expect(groups.filter(({ name }: { name: string }) => name === group).length, 1);
      const { versions } = await cluster.get(`/apis/${group}`);
      cluster.expect(versions[0], { groupVersion: `${group}/v1`, version: 'v1' });
      const { resources } = await cluster.get(`/apis/${group}/v1`);
      const names = resources.map(({ name }: { name: string }) => name);
      for (const { kind } of webhookTypes) cluster.expect(names.includes(kind), true);
    },
  },
  {
    name: `${prefix} should not be able to mutate or prevent deletion of webhook configuration objects`,
    suspect,
    async run(cluster) {
      const clientConfig = { service: { namespace: cluster.namespace, name: 'nobody' } };
      const selfTargetingHook: WebhookOptions = {
        clientConfig,
        apiGroups: ['admissionregistration.k8s.io'],
        resources: webhookTypes.map(({ kind }) => kind),
        operations: ['CREATE', 'UPDATE', 'DELETE'],
        namespaceSelector: {},
      };
      const configMapHook: WebhookOptions = { clientConfig, resources: ['configmaps'] };
      for (const { kind } of webhookTypes)
        await registerWebhooks(cluster, kind, [selfTargetingHook, configMapHook]);
      const createOptions = { body: { metadata: { generateName: 'any-' } } };
      const create = async () =>
        (await cluster.send('POST', cluster.url('configmaps'), createOptions)).status;
      await cluster.eventually(create, 500);
      for (const { kind } of webhookTypes) {
        const url = await registerWebhooks(
          cluster,
          kind,
          [configMapHook],
          `${cluster.namespace}-dummy`,
        );
        await cluster.request('DELETE', url);
      }
    },
  },
  ...webhookTypes.map(
    (webhookType): ConformanceCheck => ({
      name: `${prefix} listing ${webhookType.label} webhooks should work`,
      suspect,
      async run(cluster) {
        const hook = await startWebhook(cluster, webhookType);
        for (let i = 0; i < 10; i++)
          await registerWebhooks(cluster, webhookType.kind, [hook], `${cluster.namespace}-${i}`);
        const selectorUrl = `${cluster.url(webhookType.kind)}?labelSelector=list%3D${cluster.namespace}`;
        cluster.expect((await cluster.get(selectorUrl)).items.length, 10);
        await waitForWebhookEffect(cluster, webhookType, true);
        await cluster.request('DELETE', selectorUrl);
        await waitForWebhookEffect(cluster, webhookType, false);
      },
    }),
  ),
  ...webhookTypes.map(
    (webhookType): ConformanceCheck => ({
      name: `${prefix} patching/updating a ${webhookType.label} webhook should work`,
      suspect,
      async run(cluster) {
        const url = await registerWebhooks(cluster, webhookType.kind, [
          await startWebhook(cluster, webhookType),
        ]);
        await waitForWebhookEffect(cluster, webhookType, true);
        const stored = await cluster.get(url);
        stored.webhooks[0].rules[0].operations = ['UPDATE'];
        await cluster.request('PUT', url, stored);
        await waitForWebhookEffect(cluster, webhookType, false);
        const path = '/webhooks/0/rules/0/operations';
        await cluster.jsonPatch(url, { op: 'replace', path, value: ['CREATE'] });
        await waitForWebhookEffect(cluster, webhookType, true);
      },
    }),
  ),
  ...webhookTypes.map(
    ({ label, kind }): ConformanceCheck => ({
      name: `${prefix} should be able to create and update ${label} webhook configurations with match conditions`,
      async run(cluster) {
        const matchConditions = ['production', 'staging'].map((environment) => ({
          name: `is-${environment}`,
          expression: `object.metadata.namespace == '${environment}'`,
        }));
        const hook = { ...unmatchedHook, matchConditions: matchConditions.slice(0, 1) };
        const url = await registerWebhooks(cluster, kind, [hook]);
        const stored = await cluster.get(url);
        cluster.expect(stored.webhooks[0].matchConditions, matchConditions.slice(0, 1));
        stored.webhooks[0].matchConditions = matchConditions;
        await cluster.request('PUT', url, stored);
        cluster.expect((await cluster.get(url)).webhooks[0].matchConditions, matchConditions);
      },
    }),
  ),
  ...webhookTypes.map(
    ({ label, kind }): ConformanceCheck => ({
      name: `${prefix} should reject ${label} webhook configurations with invalid match conditions`,
      async run(cluster) {
        const matchConditions = [{ name: 'wrong', expression: '... [] bad expression' }];
        const webhooks = [makeWebhook(cluster, { ...unmatchedHook, matchConditions })];
        const body = { metadata: { name: cluster.namespace }, webhooks };
        const response = await cluster.send('POST', cluster.url(kind), { body });
        cluster.expect(response.status, 422);
        cluster.expect(response.body.message.includes('compilation failed'), true);
      },
    }),
  ),
  {
    name: `${prefix} should mutate everything except 'skip-me' configmaps`,
    suspect,
    async run(cluster) {
      const webhookType = webhookTypes[1]!;
      const matchConditions = [{ name: 'skip', expression: "object.metadata.name != 'skip-me'" }];
      const hook = { ...(await startWebhook(cluster, webhookType)), matchConditions };
      await registerWebhooks(cluster, webhookType.kind, [hook]);
      await waitForWebhookEffect(cluster, webhookType, true);
      const { data } = webhookType;
      const skipped = await cluster.create('configmaps', { metadata: { name: 'skip-me' }, data });
      cluster.expect(skipped.data, data);
    },
  },
];

/** A webhook that never matches a request. */
const unmatchedHook: WebhookOptions = {
  clientConfig: { url: 'https://localhost:1/nobody' },
  resources: ['configmaps'],
  objectSelector: { matchLabels: { nobody: 'true' } },
};

async function startWebhook(
  cluster: ConformanceClient,
  { path }: WebhookType,
): Promise<WebhookOptions> {
  const { clientConfig } = await startWebhookServer(cluster, 'webhook');
  return { clientConfig: clientConfig(path), resources: ['configmaps'] };
}

/** Creates ConfigMaps until the webhook starts or stops acting on them, as `isActive` specifies. */
async function waitForWebhookEffect(
  cluster: ConformanceClient,
  { data }: WebhookType,
  isActive: boolean,
): Promise<void> {
  const body = { metadata: { generateName: 'any-' }, data };
  await cluster.eventually(async () => {
    const response = await cluster.send('POST', cluster.url('configmaps'), { body });
    return (
      /denied/.test(response.body.message) || response.body.data?.['mutation-stage-1'] === 'yes'
    );
  }, isActive);
}
