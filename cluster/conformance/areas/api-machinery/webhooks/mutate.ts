import type { ConformanceCheck } from '../../../conformance-check.ts';
import type { ConformanceClient } from '../../../conformance-client.ts';
import { makePod } from '../../../pods.ts';
import { createCrd, permissiveSchema, type TestCrd } from '../crds.ts';
import { registerWebhooks } from './register-webhooks.ts';
import { startWebhookServer } from './webhook-server.ts';

const prefix = 'AdmissionWebhook [Privileged:ClusterAdmin]';
const suspect = 'apiserver/admission';
const kind = 'mutatingwebhookconfigurations';
const initialData = { 'mutation-start': 'yes' };
const mutatedData = { ...initialData, 'mutation-stage-1': 'yes', 'mutation-stage-2': 'yes' };

/** Checks for mutating webhooks. Upstream: test/e2e/apimachinery/webhook.go. */
export const mutatingWebhookChecks: readonly ConformanceCheck[] = [
  {
    name: `${prefix} should mutate configmap`,
    suspect,
    async run(cluster) {
      const { clientConfig } = await startWebhookServer(cluster, 'webhook');
      const hook = {
        clientConfig: clientConfig('/mutating-configmaps'),
        resources: ['configmaps'],
      };
      await registerWebhooks(cluster, kind, [hook, hook]);
      const configMap = { metadata: { generateName: 'any-' }, data: initialData };
      await cluster.eventually(
        async () => (await cluster.create('configmaps', configMap)).data,
        mutatedData,
      );
    },
  },
  {
    name: `${prefix} should mutate pod and apply defaults after mutation`,
    suspect,
    async run(cluster) {
      const { clientConfig } = await startWebhookServer(cluster, 'webhook');
      const hook = { clientConfig: clientConfig('/mutating-pods'), resources: ['pods'] };
      await registerWebhooks(cluster, kind, [hook]);
      const name = 'webhook-to-be-mutated';
      const url = `${cluster.url('pods')}?dryRun=All`;
      const dryRunPod = () => cluster.request('POST', url, makePod(name, { name: 'example' }));
      await cluster.eventually(async () => (await dryRunPod()).spec.initContainers?.length, 1);
      const [added] = (await dryRunPod()).spec.initContainers;
      cluster.expect(added.name, 'webhook-added-init-container');
      cluster.expect(added.terminationMessagePolicy, 'File');
    },
  },
  {
    name: `${prefix} should mutate custom resource`,
    suspect,
    async run(cluster) {
      const crd = await createCrd(cluster, { versions: { v1: permissiveSchema } });
      await registerCrdWebhooks(cluster, crd);
      await cluster.eventually(() => createCustomResource(cluster, crd), mutatedData);
    },
  },
  {
    name: `${prefix} should mutate custom resource with pruning`,
    suspect,
    async run(cluster) {
      const stringSchema = { type: 'string' };
      const { 'mutation-stage-2': _, ...prunedData } = mutatedData;
      const properties = Object.fromEntries(
        Object.keys(prunedData).map((name) => [name, stringSchema]),
      );
      const schema = { type: 'object', properties: { data: { type: 'object', properties } } };
      const crd = await createCrd(cluster, { versions: { v1: schema, v2: schema } });
      await registerCrdWebhooks(cluster, crd);
      await cluster.eventually(() => createCustomResource(cluster, crd), prunedData);
    },
  },
  {
    name: `${prefix} should mutate custom resource with different stored version`,
    suspect,
    async run(cluster) {
      const crd = await createCrd(cluster, {
        versions: { v1: permissiveSchema, v2: permissiveSchema },
      });
      await registerCrdWebhooks(cluster, crd);
      await cluster.eventually(() => createCustomResource(cluster, crd), mutatedData);
      const { objectUrl, url, makeObject } = crd;
      await cluster.request(
        'POST',
        objectUrl('v1'),
        makeObject('v1', 'one', { data: initialData }),
      );
      const { spec } = await cluster.get(url);
      const versions = spec.versions.map((each: { name: string }) => ({
        ...each,
        storage: each.name === 'v2',
      }));
      await cluster.strategicPatch(url, { spec: { versions } });
      const operation = { op: 'add', path: '/dummy', value: 'test' };
      const patched = await cluster.jsonPatch(objectUrl('v2', 'one'), operation);
      cluster.expect(patched.data, mutatedData);
      cluster.expect(patched.dummy, 'test');
    },
  },
];

/** Registers two webhooks, the second of which depends on what the first one adds. */
async function registerCrdWebhooks(
  cluster: ConformanceClient,
  { group, plural }: TestCrd,
): Promise<void> {
  const { clientConfig } = await startWebhookServer(cluster, 'webhook');
  const hook = {
    clientConfig: clientConfig('/mutating-custom-resource'),
    apiGroups: [group],
    resources: [plural],
    operations: ['CREATE', 'UPDATE'],
  };
  await registerWebhooks(cluster, kind, [hook, { ...hook, operations: ['CREATE'] }]);
}

let createdCount = 0;

/** Creates a custom resource and returns its data after mutation. */
async function createCustomResource(
  cluster: ConformanceClient,
  { objectUrl, makeObject }: TestCrd,
): Promise<object> {
  const object = makeObject('v1', `any-${++createdCount}`, { data: initialData });
  return (await cluster.request('POST', objectUrl('v1'), object)).data;
}
