import type { ConformanceCheck } from '../../../conformance-check.ts';
import type { ConformanceClient } from '../../../conformance-client.ts';
import { createCrd, permissiveSchema, type TestCrd } from '../crds.ts';

const prefix = 'CustomResourcePublishOpenAPI [Privileged:ClusterAdmin]';

const foo = {
  description: 'Foo for a check',
  type: 'object',
  properties: {
    spec: {
      description: 'What Foo shall be',
      type: 'object',
      properties: {
        bars: {
          description: 'All bars.',
          type: 'array',
          items: {
            type: 'object',
            required: ['name'],
            properties: {
              name: { description: 'Name of the bar.', type: 'string' },
              feeling: { type: 'string', enum: ['Great', 'Down'] },
            },
          },
        },
      },
    },
  },
};

const waldo = {
  description: 'Waldo for a check',
  type: 'object',
  properties: { spec: { type: 'object', properties: { dummy: { type: 'object' } } } },
};

/**
 * Checks that CRD schemas are published in the OpenAPI documents, which `kubectl explain` relies
 * on. Upstream: test/e2e/apimachinery/crd_publish_openapi.go.
 */
export const publishedSchemaChecks: readonly ConformanceCheck[] = [
  {
    name: `${prefix} works for CRD with validation schema`,
    async run(cluster) {
      const crd = await createCrd(cluster, { versions: { v1: foo } });
      await cluster.eventually(() => getOpenApiV2Schema(cluster, crd, 'v1'), foo);
      await createAndApply(cluster, crd, { spec: { bars: [{ name: 'a' }] } });
      const invalidCases = [
        [{ bars: [{ name: 'a', feeling: 'Odd' }] }, 'Unsupported value: "Odd"'],
        [{ foo: true }, 'unknown field "spec.foo"'],
        [{ bars: [{ feeling: 'Great' }] }, 'spec.bars[0].name: Required value'],
      ] as const;
      for (const [spec, message] of invalidCases) {
        const body = crd.makeObject('v1', 'bad', { spec });
        const url = `${crd.objectUrl('v1')}?fieldValidation=Strict`;
        const response = await cluster.send('POST', url, { body });
        cluster.expectToContain(response.body.message, message);
      }
      const { description, properties } = await getOpenApiV3Schema(cluster, crd);
      cluster.expect(description, foo.description);
      cluster.expect(properties.spec, foo.properties.spec);
      cluster.expectToContain(properties.apiVersion.description, 'APIVersion defines');
    },
  },
  {
    name: `${prefix} works for CRD without validation schema`,
    async run(cluster) {
      const crd = await createCrd(cluster, { versions: { v1: permissiveSchema } });
      await cluster.eventually(() => getOpenApiV2Schema(cluster, crd, 'v1'), { type: 'object' });
      await createAndApply(cluster, crd, { a: { b: [{ c: 'd' }] } });
      cluster.expect((await getOpenApiV3Schema(cluster, crd)).description, undefined);
    },
  },
  {
    name: `${prefix} works for CRD preserving unknown fields at the schema root`,
    async run(cluster) {
      const crd = await createCrd(cluster, { versions: { v1: { ...permissiveSchema, ...waldo } } });
      await cluster.eventually(
        async () => Boolean(await getOpenApiV2Schema(cluster, crd, 'v1')),
        true,
      );
      await createAndApply(cluster, crd, { a: { b: [{ c: 'd' }] } });
      const { 'x-kubernetes-group-version-kind': kinds } = await getOpenApiV3Schema(cluster, crd);
      const { group, kind } = crd;
      cluster.expect(kinds, [{ group, version: 'v1', kind }]);
    },
  },
  {
    name: `${prefix} works for CRD preserving unknown fields in an embedded object`,
    async run(cluster) {
      const spec = { ...permissiveSchema, ...waldo.properties.spec };
      const schema = { ...waldo, properties: { spec } };
      const crd = await createCrd(cluster, { versions: { v1: schema } });
      await cluster.eventually(
        async () => Boolean(await getOpenApiV2Schema(cluster, crd, 'v1')),
        true,
      );
      await createAndApply(cluster, crd, { spec: { b: [{ c: 'd' }] } });
      cluster.expect((await getOpenApiV3Schema(cluster, crd)).description, waldo.description);
    },
  },
  {
    name: `${prefix} works for multiple CRDs of different groups`,
    async run(cluster) {
      const fooGroup = `${cluster.namespace}-foo`;
      const waldoGroup = `${cluster.namespace}-waldo`;
      const first = await createCrd(cluster, {
        group: fooGroup,
        kind: 'Foo',
        versions: { v1: foo },
      });
      const second = { group: waldoGroup, kind: 'Waldo', versions: { v1beta1: waldo } };
      await expectBothPublished(
        cluster,
        [first, 'v1'],
        [await createCrd(cluster, second), 'v1beta1'],
      );
    },
  },
  {
    name: `${prefix} works for multiple CRDs of same group but different versions`,
    async run(cluster) {
      const multiVersion = await createCrd(cluster, {
        kind: 'Many',
        versions: { v2: foo, v3: foo },
      });
      for (const version of ['v2', 'v3'])
        await cluster.eventually(() => getOpenApiV2Schema(cluster, multiVersion, version), foo);
      const first = await createCrd(cluster, { kind: 'Foo', versions: { v4: foo } });
      const second = await createCrd(cluster, { kind: 'Waldo', versions: { v5: waldo } });
      await expectBothPublished(cluster, [first, 'v4'], [second, 'v5']);
    },
  },
  {
    name: `${prefix} works for multiple CRDs of same group and version but different kinds`,
    async run(cluster) {
      const first = await createCrd(cluster, { kind: 'Foo', versions: { v6: foo } });
      const second = await createCrd(cluster, { kind: 'Waldo', versions: { v6: waldo } });
      await expectBothPublished(cluster, [first, 'v6'], [second, 'v6']);
    },
  },
  {
    name: `${prefix} updates the published spec when one version gets renamed`,
    async run(cluster) {
      const crd = await createCrd(cluster, { versions: { v2: foo, v3: foo } });
      await cluster.eventually(() => getOpenApiV2Schema(cluster, crd, 'v3'), foo);
      await cluster.update(crd.url, ({ spec }) => {
        spec.versions[1].name = 'v4';
      });
      await cluster.eventually(() => getOpenApiV2Schema(cluster, crd, 'v4'), foo);
      await cluster.eventually(() => getOpenApiV2Schema(cluster, crd, 'v3'), undefined);
      cluster.expect(await getOpenApiV2Schema(cluster, crd, 'v2'), foo);
    },
  },
  {
    name: `${prefix} removes definition from spec when one version gets changed to not be served`,
    async run(cluster) {
      const crd = await createCrd(cluster, { versions: { v5: foo, v6alpha1: foo } });
      await cluster.eventually(() => getOpenApiV2Schema(cluster, crd, 'v6alpha1'), foo);
      await cluster.update(crd.url, ({ spec }) => {
        spec.versions[1].served = false;
      });
      await cluster.eventually(() => getOpenApiV2Schema(cluster, crd, 'v6alpha1'), undefined);
      cluster.expect(await getOpenApiV2Schema(cluster, crd, 'v5'), foo);
    },
  },
];

type CrdVersion = readonly [TestCrd, string];

async function expectBothPublished(
  cluster: ConformanceClient,
  first: CrdVersion,
  second: CrdVersion,
) {
  await cluster.eventually(() => getOpenApiV2Schema(cluster, ...first), foo);
  await cluster.eventually(() => getOpenApiV2Schema(cluster, ...second), waldo);
}

/**
 * Returns a kind's schema from the OpenAPI v2 document, without the fields that every object has.
 */
async function getOpenApiV2Schema(
  cluster: ConformanceClient,
  { group, kind }: TestCrd,
  version: string,
): Promise<object | undefined> {
  const { definitions } = await cluster.get('/openapi/v2');
  const schema = definitions[getSchemaName(group, version, kind)];
  if (!schema) return undefined;
  const { properties = {}, 'x-kubernetes-group-version-kind': _, ...rest } = schema;
  const { apiVersion: __, kind: ___, metadata: ____, ...customProperties } = properties;
  return {
    ...rest,
    ...(Object.keys(customProperties).length > 0 && { properties: customProperties }),
  };
}

/** Returns a kind's schema from the OpenAPI v3 document, which is what `kubectl explain` reads. */
async function getOpenApiV3Schema(cluster: ConformanceClient, { group, kind }: TestCrd) {
  const { components } = await cluster.get(`/openapi/v3/apis/${group}/v1`);
  return components.schemas[getSchemaName(group, 'v1', kind)];
}

function getSchemaName(group: string, version: string, kind: string): string {
  return [...group.split('.').reverse(), version, kind].join('.');
}

/**
 * Creates one object the way `kubectl create` does and another the way
 * `kubectl apply --server-side` does.
 */
async function createAndApply(
  cluster: ConformanceClient,
  crd: TestCrd,
  fields: object,
): Promise<void> {
  const object = crd.makeObject('v1', 'made', fields);
  await cluster.request('POST', `${crd.objectUrl('v1')}?fieldValidation=Strict`, object);
  const url = `${crd.objectUrl('v1', 'applied')}?fieldValidation=Strict&fieldManager=check`;
  const contentType = 'application/apply-patch+yaml';
  await cluster.request('PATCH', url, crd.makeObject('v1', 'applied', fields), { contentType });
}
