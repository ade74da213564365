import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { apiResources } from 'course/kit';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { getTypeTable, listFields } from '#apimachinery';
import { findClients, newest } from '../../../../test/support/clients/find-clients.ts';
import { loadReferences } from '../../../client/load-references.ts';
import { crdResource } from '../../apiserver/catalog/built-in.ts';
import { TestCluster } from '../../testing/test-cluster.ts';
import { explanations } from './explain.ts';
import { openApiDocument } from './openapi.ts';
import { openApiV2Document } from './openapi-v2.ts';
import { runKubectl } from './testing/run-kubectl.ts';
import { serveObjects } from './testing/serve-objects.ts';

const manifest = `
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - name: nginx
        image: nginx:1.27
        ports: [{containerPort: 80}]
        resources: {requests: {cpu: 100m, memory: 64Mi}}
        readinessProbe: {httpGet: {port: 80}}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec:
  selector: {app: web}
  ports: [{port: 80}]
`;

describe('kubectl explain descriptions', () => {
  it.each([
    'networking.k8s.io/v1.NetworkPolicyIngressRule',
    'networking.k8s.io/v1.NetworkPolicyPeer',
    'networking.k8s.io/v1.IngressTLS',
  ])('cover every field of %s', (name) => {
    const fields = [...listFields(getTypeTable().get(name)!).keys()];
    expect(Object.keys(explanations[name] ?? {}).sort()).toEqual(['', ...fields].sort());
  });

  it('refer only to existing types and fields', () => {
    for (const [name, texts] of Object.entries(explanations)) {
      const type = getTypeTable().get(name);
      expect(type, name).toBeDefined();
      for (const field of Object.keys(texts))
        expect(field === '' || listFields(type!).has(field), `${name}.${field}`).toBe(true);
    }
  });
});

describe('the OpenAPI document', () => {
  it('lists required fields and enum values', () => {
    const text = JSON.stringify(openApiDocument('v1', [apiResources.pods]));
    const { schemas } = JSON.parse(text).components;
    expect(schemas['io.k8s.api.core.v1.TopologySpreadConstraint']).toMatchObject({
      required: ['maxSkew', 'topologyKey', 'whenUnsatisfiable'],
      properties: { whenUnsatisfiable: { enum: ['DoNotSchedule', 'ScheduleAnyway'] } },
    });
  });

  it('has no dangling references', () => {
    const text = JSON.stringify(openApiDocument('apps/v1', [apiResources.deployments]));
    const { schemas } = JSON.parse(text).components;
    const referenced = [...text.matchAll(/#\/components\/schemas\/([^"]+)/g)].map(
      ([, name]) => name!,
    );
    expect(referenced.length).toBeGreaterThan(100);
    expect(referenced.filter((name) => !Object.hasOwn(schemas, name))).toEqual([]);
  });

  it("has no empty schemas, because kubectl can't display them", () => {
    const text = JSON.stringify(openApiDocument(crdResource.apiVersion, [crdResource]));
    expect(text).toContain('"openAPIV3Schema"');
    expect(text).not.toMatch(/"(?!default"|properties")[^"]+":\{\}/);
  });

  it('preserves fields that are named like schema keywords in v2', () => {
    const { apiVersion } = crdResource;
    const v2Document = openApiV2Document([{ apiVersion, resources: [crdResource] }]);
    const text = JSON.stringify(v2Document);
    expect(text).toContain('"$ref":{"type":"string"}');
    expect(text).toContain('"allOf":{"type":"array"');
  });

  it('includes the schemas from CRDs', () => {
    const spec = { type: 'object', description: 'What you want.' };
    const schema = { openAPIV3Schema: { type: 'object', properties: { spec } } };
    const definition = { name: 'v1', served: true, storage: true, schema };
    const database = { ...apiResources.pods, resource: 'databases', kind: 'Database', definition };
    expect(openApiDocument('db.example.com/v1', [database])).toMatchObject({
      components: {
        schemas: {
          'com.example.db.v1.Database': {
            properties: {
              spec,
              metadata: { allOf: [{ $ref: expect.stringMatching(/ObjectMeta$/) }] },
            },
          },
          'io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta': { properties: { name: {} } },
        },
      },
    });
  });
});

const kubectl = (await findClients(newest))?.kubectl;

describe.skipIf(!kubectl)('kubectl', () => {
  let server: Server;
  const run = (line: string, input?: string) =>
    runKubectl(kubectl!, (server.address() as AddressInfo).port, line.split(' '), input);

  beforeAll(async () => {
    server = serveObjects(new TestCluster(await loadReferences()).you);
    await new Promise<void>((done) => server.listen(0, '127.0.0.1', done));
  });
  afterAll(() => void server.close());

  it('explains a field, its type and its subfields', async () => {
    const output = await run('explain pod.spec.containers');
    expect(output).toContain('FIELD: containers <[]Container>');
    expect(output).toContain('They all start at the same time');
    expect(output).toMatch(/name\s+<string> -required-\s+The name of the container/);
  });

  it('explains a kind recursively', async () => {
    const output = await run('explain deployment --recursive');
    expect(output).toMatch(
      /strategy\s+<DeploymentStrategy>\s+rollingUpdate\s+<RollingUpdateDeployment>/,
    );
  });

  it.skipIf(!kubectl)(
    'applies a manifest, and reports it as unchanged the second time',
    async () => {
      expect(await run('apply -f -', manifest)).toBe(
        'deployment.apps/web created\nservice/web created\n',
      );
      expect(await run('apply -f -', manifest)).toBe(
        'deployment.apps/web unchanged\nservice/web unchanged\n',
      );
      expect(await run('apply -f -', manifest.replace('1.27', '1.28'))).toBe(
        'deployment.apps/web configured\nservice/web unchanged\n',
      );
    },
  );

  it.skipIf(!kubectl)('creates objects from command-line arguments, sent as protobuf', async () => {
    const output = await run('create deployment one --image=busybox --replicas=2');
    expect(output).toBe('deployment.apps/one created\n');
    expect(await run('get deployment one -o jsonpath={.spec.replicas}')).toBe('2');
  });

  it('shows why the server rejects a manifest', async () => {
    const typo = manifest.replace('replicas', 'replicaz').replaceAll('name: web', 'name: typo');
    expect(await run('create -f -', typo)).toContain(
      'Deployment in version "v1" cannot be handled as a Deployment: strict decoding error: unknown field "spec.replicaz"',
    );
    const mismatched = manifest.replace('matchLabels: {app: web}', 'matchLabels: {app: db}');
    expect(await run('create -f -', mismatched.replaceAll('name: web', 'name: db'))).toContain(
      'The Deployment "db" is invalid: spec.template.metadata.labels: Invalid value: {"app":"web"}: `selector` does not match template `labels`',
    );
  });
});
