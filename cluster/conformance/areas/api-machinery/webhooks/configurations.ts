import type { ConformanceCheck } from '../../../conformance-check.ts';
import type { ConformanceClient } from '../../../conformance-client.ts';
import { type ConfigurationKind, configure, type Hook, makeHook } from './configure.ts';
import { startHookServer } from './hook-server.ts';

const prefix = 'AdmissionWebhook [Privileged:ClusterAdmin]';
const suspect = 'apiserver/admission';

/** How a webhook of each kind shows that it was asked about a ConfigMap. */
interface Sort {
  readonly word: string;
  readonly kind: ConfigurationKind;
  readonly path: string;
  readonly data: object;
}

const sorts: readonly Sort[] = [
  {
    word: 'validating',
    kind: 'validatingwebhookconfigurations',
    path: '/configmaps',
    data: { 'webhook-e2e-test': 'webhook-disallow' },
  },
  {
    word: 'mutating',
    kind: 'mutatingwebhookconfigurations',
    path: '/mutating-configmaps',
    data: { 'mutation-start': 'yes' },
  },
];

/** Upstream: test/e2e/apimachinery/webhook.go. Those about the configurations themselves. */
export const configurationChecks: readonly ConformanceCheck[] = [
  {
    name: `${prefix} should include webhook resources in discovery documents`,
    async look(cluster) {
      const group = 'admissionregistration.k8s.io';
      const { groups } = await cluster.get('/apis');
      cluster.expect(groups.filter(({ name }: { name: string }) => name === group).length, 1);
      const { versions } = await cluster.get(`/apis/${group}`);
      cluster.expect(versions[0], { groupVersion: `${group}/v1`, version: 'v1' });
      const { resources } = await cluster.get(`/apis/${group}/v1`);
      const names = resources.map(({ name }: { name: string }) => name);
      for (const { kind } of sorts) cluster.expect(names.includes(kind), true);
    },
  },
  {
    name: `${prefix} should not be able to mutate or prevent deletion of webhook configuration objects`,
    suspect,
    async look(cluster) {
      const clientConfig = { service: { namespace: cluster.namespace, name: 'nobody' } };
      const own: Hook = {
        clientConfig,
        apiGroups: ['admissionregistration.k8s.io'],
        resources: sorts.map(({ kind }) => kind),
        operations: ['CREATE', 'UPDATE', 'DELETE'],
        namespaceSelector: {},
      };
      const usual: Hook = { clientConfig, resources: ['configmaps'] };
      for (const { kind } of sorts) await configure(cluster, kind, [own, usual]);
      const map = { body: { metadata: { generateName: 'any-' } } };
      const create = async () =>
        (await cluster.send('POST', cluster.url('configmaps'), map)).status;
      await cluster.eventually(create, 500);
      for (const { kind } of sorts) {
        const url = await configure(cluster, kind, [usual], `${cluster.namespace}-dummy`);
        await cluster.request('DELETE', url);
      }
    },
  },
  ...sorts.map(
    (sort): ConformanceCheck => ({
      name: `${prefix} listing ${sort.word} webhooks should work`,
      suspect,
      async look(cluster) {
        const hook = await startHook(cluster, sort);
        for (let i = 0; i < 10; i++)
          await configure(cluster, sort.kind, [hook], `${cluster.namespace}-${i}`);
        const all = `${cluster.url(sort.kind)}?labelSelector=list%3D${cluster.namespace}`;
        cluster.expect((await cluster.get(all)).items.length, 10);
        await awaitEffect(cluster, sort, true);
        await cluster.request('DELETE', all);
        await awaitEffect(cluster, sort, false);
      },
    }),
  ),
  ...sorts.map(
    (sort): ConformanceCheck => ({
      name: `${prefix} patching/updating a ${sort.word} webhook should work`,
      suspect,
      async look(cluster) {
        const url = await configure(cluster, sort.kind, [await startHook(cluster, sort)]);
        await awaitEffect(cluster, sort, true);
        const stored = await cluster.get(url);
        stored.webhooks[0].rules[0].operations = ['UPDATE'];
        await cluster.request('PUT', url, stored);
        await awaitEffect(cluster, sort, false);
        const path = '/webhooks/0/rules/0/operations';
        const patch = [{ op: 'replace', path, value: ['CREATE'] }];
        await cluster.request('PATCH', url, patch, { contentType: 'application/json-patch+json' });
        await awaitEffect(cluster, sort, true);
      },
    }),
  ),
  ...sorts.map(
    ({ word, kind }): ConformanceCheck => ({
      name: `${prefix} should be able to create and update ${word} webhook configurations with match conditions`,
      async look(cluster) {
        const matchConditions = ['production', 'staging'].map((each) => ({
          name: `is-${each}`,
          expression: `object.metadata.namespace == '${each}'`,
        }));
        const hook = { ...nobody, matchConditions: matchConditions.slice(0, 1) };
        const url = await configure(cluster, kind, [hook]);
        const stored = await cluster.get(url);
        cluster.expect(stored.webhooks[0].matchConditions, matchConditions.slice(0, 1));
        stored.webhooks[0].matchConditions = matchConditions;
        await cluster.request('PUT', url, stored);
        cluster.expect((await cluster.get(url)).webhooks[0].matchConditions, matchConditions);
      },
    }),
  ),
  ...sorts.map(
    ({ word, kind }): ConformanceCheck => ({
      name: `${prefix} should reject ${word} webhook configurations with invalid match conditions`,
      async look(cluster) {
        const matchConditions = [{ name: 'wrong', expression: '... [] bad expression' }];
        const webhooks = [makeHook(cluster, { ...nobody, matchConditions })];
        const body = { metadata: { name: cluster.namespace }, webhooks };
        const answer = await cluster.send('POST', cluster.url(kind), { body });
        cluster.expect(answer.status, 422);
        cluster.expect(answer.body.message.includes('compilation failed'), true);
      },
    }),
  ),
  {
    name: `${prefix} should mutate everything except 'skip-me' configmaps`,
    suspect,
    async look(cluster) {
      const sort = sorts[1]!;
      const matchConditions = [{ name: 'skip', expression: "object.metadata.name != 'skip-me'" }];
      const hook = { ...(await startHook(cluster, sort)), matchConditions };
      await configure(cluster, sort.kind, [hook]);
      await awaitEffect(cluster, sort, true);
      const { data } = sort;
      const skipped = await cluster.create('configmaps', { metadata: { name: 'skip-me' }, data });
      cluster.expect(skipped.data, data);
    },
  },
];

/** A webhook that is never asked. */
const nobody: Hook = {
  clientConfig: { url: 'https://localhost:1/nobody' },
  resources: ['configmaps'],
  objectSelector: { matchLabels: { nobody: 'true' } },
};

async function startHook(cluster: ConformanceClient, { path }: Sort): Promise<Hook> {
  const { clientConfig } = await startHookServer(cluster, 'webhook');
  return { clientConfig: clientConfig(path), resources: ['configmaps'] };
}

/** Makes ConfigMaps until the webhook has, or has not, a say in them. */
async function awaitEffect(
  cluster: ConformanceClient,
  { data }: Sort,
  has: boolean,
): Promise<void> {
  const body = { metadata: { generateName: 'any-' }, data };
  await cluster.eventually(async () => {
    const made = await cluster.send('POST', cluster.url('configmaps'), { body });
    return /denied/.test(made.body.message) || made.body.data?.['mutation-stage-1'] === 'yes';
  }, has);
}
