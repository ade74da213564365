import type { ConformanceCheck } from '../../../conformance-check.ts';
import type { ConformanceClient } from '../../../conformance-client.ts';
import { makePod } from '../../../pods.ts';
import { createCrd, permissiveSchema, type TestCrd } from '../crds.ts';
import { startHookServer } from './hook-server.ts';
import { registerWebhooks } from './register-webhooks.ts';

const prefix = 'AdmissionWebhook [Privileged:ClusterAdmin]';
const suspect = 'apiserver/admission';
const kind = 'mutatingwebhookconfigurations';
const started = { 'mutation-start': 'yes' };
const stages = { ...started, 'mutation-stage-1': 'yes', 'mutation-stage-2': 'yes' };

/** Upstream: test/e2e/apimachinery/webhook.go. Those that change what is written. */
export const mutatingChecks: readonly ConformanceCheck[] = [
  {
    name: `${prefix} should mutate configmap`,
    suspect,
    async run(cluster) {
      const { clientConfig } = await startHookServer(cluster, 'webhook');
      const hook = {
        clientConfig: clientConfig('/mutating-configmaps'),
        resources: ['configmaps'],
      };
      await registerWebhooks(cluster, kind, [hook, hook]);
      const made = { metadata: { generateName: 'any-' }, data: started };
      await cluster.eventually(async () => (await cluster.create('configmaps', made)).data, stages);
    },
  },
  {
    name: `${prefix} should mutate pod and apply defaults after mutation`,
    suspect,
    async run(cluster) {
      const { clientConfig } = await startHookServer(cluster, 'webhook');
      const hook = { clientConfig: clientConfig('/mutating-pods'), resources: ['pods'] };
      await registerWebhooks(cluster, kind, [hook]);
      const name = 'webhook-to-be-mutated';
      const url = `${cluster.url('pods')}?dryRun=All`;
      const create = () => cluster.request('POST', url, makePod(name, { name: 'example' }));
      await cluster.eventually(async () => (await create()).spec.initContainers?.length, 1);
      const [added] = (await create()).spec.initContainers;
      cluster.expect(added.name, 'webhook-added-init-container');
      cluster.expect(added.terminationMessagePolicy, 'File');
    },
  },
  {
    name: `${prefix} should mutate custom resource`,
    suspect,
    async run(cluster) {
      const resource = await createCrd(cluster, { versions: { v1: permissiveSchema } });
      await mutate(cluster, resource);
      await cluster.eventually(() => create(cluster, resource), stages);
    },
  },
  {
    name: `${prefix} should mutate custom resource with pruning`,
    suspect,
    async run(cluster) {
      const text = { type: 'string' };
      const { 'mutation-stage-2': _, ...kept } = stages;
      const properties = Object.fromEntries(Object.keys(kept).map((name) => [name, text]));
      const schema = { type: 'object', properties: { data: { type: 'object', properties } } };
      const resource = await createCrd(cluster, { versions: { v1: schema, v2: schema } });
      await mutate(cluster, resource);
      await cluster.eventually(() => create(cluster, resource), kept);
    },
  },
  {
    name: `${prefix} should mutate custom resource with different stored version`,
    suspect,
    async run(cluster) {
      const resource = await createCrd(cluster, {
        versions: { v1: permissiveSchema, v2: permissiveSchema },
      });
      await mutate(cluster, resource);
      await cluster.eventually(() => create(cluster, resource), stages);
      const { objectUrl, url, makeObject } = resource;
      await cluster.request('POST', objectUrl('v1'), makeObject('v1', 'one', { data: started }));
      const { spec } = await cluster.get(url);
      const versions = spec.versions.map((each: { name: string }) => ({
        ...each,
        storage: each.name === 'v2',
      }));
      const strategic = 'application/strategic-merge-patch+json';
      await cluster.request('PATCH', url, { spec: { versions } }, { contentType: strategic });
      const patch = [{ op: 'add', path: '/dummy', value: 'test' }];
      const contentType = 'application/json-patch+json';
      const patched = await cluster.request('PATCH', objectUrl('v2', 'one'), patch, {
        contentType,
      });
      cluster.expect(patched.data, stages);
      cluster.expect(patched.dummy, 'test');
    },
  },
];

/** Two webhooks, and the second one needs what the first one adds. */
async function mutate(cluster: ConformanceClient, { group, plural }: TestCrd): Promise<void> {
  const { clientConfig } = await startHookServer(cluster, 'webhook');
  const hook = {
    clientConfig: clientConfig('/mutating-custom-resource'),
    apiGroups: [group],
    resources: [plural],
    operations: ['CREATE', 'UPDATE'],
  };
  await registerWebhooks(cluster, kind, [hook, { ...hook, operations: ['CREATE'] }]);
}

let made = 0;

/** Gives the data of a new object, as the webhooks want it. */
async function create(
  cluster: ConformanceClient,
  { objectUrl, makeObject }: TestCrd,
): Promise<object> {
  const object = makeObject('v1', `any-${++made}`, { data: started });
  return (await cluster.request('POST', objectUrl('v1'), object)).data;
}
