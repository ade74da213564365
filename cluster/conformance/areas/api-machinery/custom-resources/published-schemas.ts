import type { ConformanceCheck } from '../../../conformance-check.ts';
import type { ConformanceClient } from '../../../conformance-client.ts';
import { anything, type DefinedResource, define } from '../definitions.ts';

const area = 'CustomResourcePublishOpenAPI [Privileged:ClusterAdmin]';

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

/** kubectl learns from these documents what `explain` says. Upstream: test/e2e/apimachinery/crd_publish_openapi.go. */
export const publishedSchemaChecks: readonly ConformanceCheck[] = [
  {
    name: `${area} works for CRD with validation schema`,
    async look(cluster) {
      const resource = await define(cluster, { versions: { v1: foo } });
      await cluster.eventually(() => published(cluster, resource, 'v1'), foo);
      await writeBoth(cluster, resource, { spec: { bars: [{ name: 'a' }] } });
      const refused = [
        [{ bars: [{ name: 'a', feeling: 'Odd' }] }, 'Unsupported value: "Odd"'],
        [{ foo: true }, 'unknown field "spec.foo"'],
        [{ bars: [{ feeling: 'Great' }] }, 'spec.bars[0].name: Required value'],
      ] as const;
      for (const [spec, why] of refused) {
        const body = resource.make('v1', 'bad', { spec });
        const url = `${resource.at('v1')}?fieldValidation=Strict`;
        const answer = await cluster.send('POST', url, { body });
        cluster.expect(findText(answer.body.message, why), why);
      }
      const { description, properties } = await explained(cluster, resource);
      cluster.expect(description, foo.description);
      cluster.expect(properties.spec, foo.properties.spec);
      const told: string = properties.apiVersion.description;
      cluster.expect(findText(told, 'APIVersion defines'), 'APIVersion defines');
    },
  },
  {
    name: `${area} works for CRD without validation schema`,
    async look(cluster) {
      const resource = await define(cluster, { versions: { v1: anything } });
      await cluster.eventually(() => published(cluster, resource, 'v1'), { type: 'object' });
      await writeBoth(cluster, resource, { a: { b: [{ c: 'd' }] } });
      cluster.expect((await explained(cluster, resource)).description, undefined);
    },
  },
  {
    name: `${area} works for CRD preserving unknown fields at the schema root`,
    async look(cluster) {
      const resource = await define(cluster, { versions: { v1: { ...anything, ...waldo } } });
      await cluster.eventually(async () => Boolean(await published(cluster, resource, 'v1')), true);
      await writeBoth(cluster, resource, { a: { b: [{ c: 'd' }] } });
      const { 'x-kubernetes-group-version-kind': kinds } = await explained(cluster, resource);
      const { group, kind } = resource;
      cluster.expect(kinds, [{ group, version: 'v1', kind }]);
    },
  },
  {
    name: `${area} works for CRD preserving unknown fields in an embedded object`,
    async look(cluster) {
      const spec = { ...anything, ...waldo.properties.spec };
      const schema = { ...waldo, properties: { spec } };
      const resource = await define(cluster, { versions: { v1: schema } });
      await cluster.eventually(async () => Boolean(await published(cluster, resource, 'v1')), true);
      await writeBoth(cluster, resource, { spec: { b: [{ c: 'd' }] } });
      cluster.expect((await explained(cluster, resource)).description, waldo.description);
    },
  },
  {
    name: `${area} works for multiple CRDs of different groups`,
    async look(cluster) {
      const [one, other] = [`${cluster.namespace}-foo`, `${cluster.namespace}-waldo`];
      const first = await define(cluster, { group: one, kind: 'Foo', versions: { v1: foo } });
      const second = { group: other, kind: 'Waldo', versions: { v1beta1: waldo } };
      await expectBoth(cluster, [first, 'v1'], [await define(cluster, second), 'v1beta1']);
    },
  },
  {
    name: `${area} works for multiple CRDs of same group but different versions`,
    async look(cluster) {
      const many = await define(cluster, { kind: 'Many', versions: { v2: foo, v3: foo } });
      for (const version of ['v2', 'v3'])
        await cluster.eventually(() => published(cluster, many, version), foo);
      const first = await define(cluster, { kind: 'Foo', versions: { v4: foo } });
      const second = await define(cluster, { kind: 'Waldo', versions: { v5: waldo } });
      await expectBoth(cluster, [first, 'v4'], [second, 'v5']);
    },
  },
  {
    name: `${area} works for multiple CRDs of same group and version but different kinds`,
    async look(cluster) {
      const first = await define(cluster, { kind: 'Foo', versions: { v6: foo } });
      const second = await define(cluster, { kind: 'Waldo', versions: { v6: waldo } });
      await expectBoth(cluster, [first, 'v6'], [second, 'v6']);
    },
  },
  {
    name: `${area} updates the published spec when one version gets renamed`,
    async look(cluster) {
      const resource = await define(cluster, { versions: { v2: foo, v3: foo } });
      await cluster.eventually(() => published(cluster, resource, 'v3'), foo);
      await cluster.update(resource.url, ({ spec }) => {
        spec.versions[1].name = 'v4';
      });
      await cluster.eventually(() => published(cluster, resource, 'v4'), foo);
      await cluster.eventually(() => published(cluster, resource, 'v3'), undefined);
      cluster.expect(await published(cluster, resource, 'v2'), foo);
    },
  },
  {
    name: `${area} removes definition from spec when one version gets changed to not be served`,
    async look(cluster) {
      const resource = await define(cluster, { versions: { v5: foo, v6alpha1: foo } });
      await cluster.eventually(() => published(cluster, resource, 'v6alpha1'), foo);
      await cluster.update(resource.url, ({ spec }) => {
        spec.versions[1].served = false;
      });
      await cluster.eventually(() => published(cluster, resource, 'v6alpha1'), undefined);
      cluster.expect(await published(cluster, resource, 'v5'), foo);
    },
  },
];

type Version = readonly [DefinedResource, string];

async function expectBoth(cluster: ConformanceClient, first: Version, second: Version) {
  await cluster.eventually(() => published(cluster, ...first), foo);
  await cluster.eventually(() => published(cluster, ...second), waldo);
}

/** What the document of the old version says of a kind, without what every object has. */
async function published(
  cluster: ConformanceClient,
  { group, kind }: DefinedResource,
  version: string,
): Promise<object | undefined> {
  const { definitions } = await cluster.get('/openapi/v2');
  const schema = definitions[nameSchema(group, version, kind)];
  if (!schema) return undefined;
  const { properties = {}, 'x-kubernetes-group-version-kind': _, ...rest } = schema;
  const { apiVersion: __, kind: ___, metadata: ____, ...own } = properties;
  return { ...rest, ...(Object.keys(own).length > 0 && { properties: own }) };
}

/** What `kubectl explain` reads. */
async function explained(cluster: ConformanceClient, { group, kind }: DefinedResource) {
  const { components } = await cluster.get(`/openapi/v3/apis/${group}/v1`);
  return components.schemas[nameSchema(group, 'v1', kind)];
}

function nameSchema(group: string, version: string, kind: string): string {
  return [...group.split('.').reverse(), version, kind].join('.');
}

/** Creates an object as `kubectl create` does, and another one as `kubectl apply --server-side` does. */
async function writeBoth(
  cluster: ConformanceClient,
  resource: DefinedResource,
  fields: object,
): Promise<void> {
  const made = resource.make('v1', 'made', fields);
  await cluster.request('POST', `${resource.at('v1')}?fieldValidation=Strict`, made);
  const url = `${resource.at('v1', 'applied')}?fieldValidation=Strict&fieldManager=check`;
  const contentType = 'application/apply-patch+yaml';
  await cluster.request('PATCH', url, resource.make('v1', 'applied', fields), { contentType });
}

function findText(text: string, part: string): string {
  return text.includes(part) ? part : text;
}
