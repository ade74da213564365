import { beforeEach, describe, expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { testAccess } from '../../../client/test-access.ts';
import { crdsPath, TestApi } from '../../testing/test-api.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

const parts = await loadReferences();
const url = '/apis/a.example.com/v1/namespaces/default/widgets';

let api: TestApi;
beforeEach(() => {
  api = new TestApi(new TestCluster(parts, testAccess));
});

const size = { type: 'integer' };
const schema = {
  type: 'object',
  properties: {
    spec: { type: 'object', properties: { size } },
    status: { type: 'object', required: ['size'], properties: { size } },
  },
};
const widget = (fields: object, name = 'a') => ({
  apiVersion: 'a.example.com/v1',
  kind: 'Widget',
  metadata: { name },
  ...fields,
});

describe('the status of a custom object', () => {
  it('is only written through the status subresource, and is validated by the schema', () => {
    api.createCrd('widgets.a.example.com', { schema, version: { subresources: { status: {} } } });
    const created = api.request('POST', url, widget({ status: { size: 3 } }));
    expect(created.code).toBe(201);
    expect(created).not.toHaveProperty('status');
    const changed = api.request('PATCH', `${url}/a/status`, { status: { size: 2 } });
    expect(changed).toMatchObject({ code: 200, status: { size: 2 } });
    const put = api.request('PUT', `${url}/a`, {
      ...changed,
      status: { size: 9 },
      spec: { size: 1 },
    });
    expect(put).toMatchObject({ code: 200, status: { size: 2 }, spec: { size: 1 } });
    expect(api.request('PATCH', `${url}/a/status`, { status: { size: 'x' } }).code).toBe(422);
  });

  it('is an ordinary field if the CRD has no status subresource', () => {
    api.createCrd('widgets.a.example.com', { schema });
    expect(api.request('POST', url, widget({}, 'b')).code).toBe(201);
    const created = api.request('POST', url, widget({ status: { size: 3 } }));
    expect(created).toMatchObject({ code: 201, status: { size: 3 } });
    expect(api.request('PATCH', `${url}/a`, { status: { size: 4 } })).toMatchObject({
      code: 200,
      status: { size: 4 },
    });
    expect(api.request('GET', `${url}/a`)).toMatchObject({ status: { size: 4 } });
    expect(api.request('GET', `${url}/a/status`).code).toBe(404);
  });
});

describe('the scale subresource of a custom object', () => {
  const scale = {
    specReplicasPath: '.spec.size',
    statusReplicasPath: '.status.size',
    labelSelectorPath: '.status.selector',
  };

  it('reads and writes the paths that the CRD specifies', () => {
    const version = { subresources: { status: {}, scale } };
    api.createCrd('widgets.a.example.com', { version });
    api.request('POST', url, widget({ spec: { size: 2, color: 'red' } }));
    api.request('PATCH', `${url}/a/status`, { status: { size: 1, selector: 'app=a' } });
    expect(api.request('GET', `${url}/a/scale`)).toMatchObject({
      kind: 'Scale',
      apiVersion: 'autoscaling/v1',
      spec: { replicas: 2 },
      status: { replicas: 1, selector: 'app=a' },
    });
    const patch = (replicas: number) =>
      api.request('PATCH', `${url}/a/scale`, { spec: { replicas } });
    expect(patch(5)).toMatchObject({ code: 200, spec: { replicas: 5 } });
    expect(api.request('GET', `${url}/a`)).toMatchObject({ spec: { size: 5, color: 'red' } });
    expect(patch(-1).message).toContain(
      '.spec.size: Invalid value: -1: should be a non-negative integer',
    );
  });

  it('requires specReplicasPath to be under .spec', () => {
    const invalidVersion = {
      subresources: { scale: { ...scale, specReplicasPath: '.status.size' } },
    };
    expect(api.createCrd('widgets.a.example.com', { version: invalidVersion }).message).toContain(
      'scale.specReplicasPath: Invalid value: ".status.size": should be a json path under .spec',
    );
    expect(api.request('GET', `${crdsPath}/widgets.a.example.com`).code).toBe(404);
  });
});

it('a CRD with Webhook conversion must configure the webhook', () => {
  const define = (conversion: object) =>
    api.createCrd('b.a.example.com', { kind: 'B', conversion });
  expect(define({ strategy: 'Webhook' })).toMatchObject({
    code: 422,
    message: expect.stringContaining('required when strategy is set to Webhook'),
  });
  const clientConfig = { url: 'https://localhost:1/convert' };
  const webhook = { clientConfig, conversionReviewVersions: ['v1'] };
  expect(define({ strategy: 'Webhook', webhook }).code).toBe(201);
});

it('server-side apply rejects unknown fields even with fieldValidation=Ignore', () => {
  api.createCrd('widgets.a.example.com', { schema });
  const applyUrl = `${url}/a?fieldManager=test&fieldValidation=Ignore`;
  const contentType = 'application/apply-patch+yaml';
  expect(
    api.request('PATCH', applyUrl, widget({ spec: { size: 1, color: 'red' } }), { contentType }),
  ).toMatchObject({
    code: 500,
    message:
      'failed to create typed patch object (/a; a.example.com/v1, Kind=Widget): .spec.color: field not declared in schema',
  });
  expect(api.request('PATCH', applyUrl, widget({ spec: { size: 1 } }), { contentType }).code).toBe(
    201,
  );
});

it("field selectors work on a CRD's selectableFields", () => {
  const selectableFields = [{ jsonPath: '.spec.color' }];
  const spec = { type: 'object', properties: { color: { type: 'string' } } };
  const schema = { openAPIV3Schema: { type: 'object', properties: { spec } } };
  api.createCrd('widgets.a.example.com', { version: { selectableFields, schema } });
  for (const [name, color] of [
    ['a', 'red'],
    ['b', 'blue'],
  ] as const)
    api.request('POST', url, widget({ spec: { color } }, name));
  const select = (field: string) => api.request('GET', `${url}?fieldSelector=${field}%3Dblue`);
  expect(select('spec.color').items).toMatchObject([{ metadata: { name: 'b' } }]);
  expect(select('spec.size')).toMatchObject({
    code: 400,
    message:
      '"spec.size" is not a known field selector: only "metadata.name", "metadata.namespace", "spec.color"',
  });
});

it.each<[string, object]>([
  [
    'string into Go struct field CustomResourceDefinitionNames.spec.names.shortNames of type []string',
    { names: { shortNames: 'wi' } },
  ],
  [
    'object into Go struct field CustomResourceDefinitionSpec.spec.versions of type []v1.CustomResourceDefinitionVersion',
    { versions: { v1: {} } },
  ],
  [
    'string into Go struct field JSONSchemaProps.spec.versions.schema.openAPIV3Schema.properties of type v1.JSONSchemaProps',
    { schema: { type: 'object', properties: { a: 'string' } } },
  ],
  [
    'bool into Go struct field JSONSchemaProps.spec.versions.schema.openAPIV3Schema.properties.required of type []string',
    { schema: { type: 'object', properties: { a: { type: 'string', required: true } } } },
  ],
  [
    'string into Go struct field CustomResourceDefinition.spec of type v1.CustomResourceDefinitionSpec',
    { spec: 'x' },
  ],
])("rejects a CRD that can't be decoded: %s", (message, fields) => {
  const { spec, ...rest } = fields as { spec?: string };
  const response = spec
    ? api.request('POST', crdsPath, {
        apiVersion: 'apiextensions.k8s.io/v1',
        kind: 'CustomResourceDefinition',
        metadata: { name: 'x.y.z' },
        spec,
      })
    : api.createCrd('widgets.a.example.com', rest);
  expect(response).toMatchObject({ code: 400, message: expect.stringContaining(message) });
});

it('prunes and warns about deeply nested unknown fields in a CRD', () => {
  const buildSchema = (fields: object) => {
    const items = { type: 'string', default: '', ...fields };
    const map = { type: 'object', additionalProperties: true };
    return { type: 'object', properties: { list: { type: 'array', items }, map } };
  };
  const schema = buildSchema({ patern: 'x' });
  expect(api.warningsOf(() => api.createCrd('widgets.a.example.com', { schema }))).toContain(
    'unknown field \\"spec.versions[0].schema.openAPIV3Schema.properties.list.items.patern\\"',
  );
  expect(api.request('GET', `${crdsPath}/widgets.a.example.com`)).toMatchObject({
    spec: { versions: [{ schema: { openAPIV3Schema: buildSchema({}) } }] },
  });
});

it('a CRD accepts a strategic merge patch', () => {
  api.createCrd('widgets.a.example.com');
  const patch = { spec: { names: { shortNames: ['wi'] } } };
  const contentType = 'application/strategic-merge-patch+json';
  const url = `${crdsPath}/widgets.a.example.com`;
  const names = { plural: 'widgets', shortNames: ['wi'] };
  expect(api.request('PATCH', url, patch, { contentType })).toMatchObject({ spec: { names } });
});
