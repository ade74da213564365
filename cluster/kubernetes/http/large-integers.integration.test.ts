import { beforeEach, expect, it } from 'vitest';
import { loadReferences } from '../../client/load-references.ts';
import { testAccess } from '../../client/test-access.ts';
import { crdsPath, TestApi } from '../testing/test-api.ts';
import { TestCluster } from '../testing/test-cluster.ts';

const parts = await loadReferences();
const widgets = '/apis/a.example.com/v1/namespaces/default/widgets';
const maxInt64 = '9223372036854775807';

let api: TestApi;
beforeEach(() => {
  api = new TestApi(new TestCluster(parts, testAccess));
  api.createCrd('widgets.a.example.com', { version: { subresources: { status: {} } } });
  api.request('POST', widgets, widget('1'));
});

function widget(digits: string, name = 'a'): object {
  const spec = { ids: [1, JSON.rawJSON(digits)] };
  return { apiVersion: 'a.example.com/v1', kind: 'Widget', metadata: { name }, spec };
}

const formatError = (field: string, digits: string, rounded: string): string =>
  `${field}: this cluster can't store ${digits} exactly, because it rounds integers beyond ±9007199254740992 (this one to ${rounded}). Use a smaller number, or a string if the field allows it`;

it.each([
  ['9007199254740993', '9007199254740992'],
  ['-9007199254740993', '-9007199254740992'],
  // A float holds 2^62 exactly, but it's printed with other digits.
  ['4611686018427387904', '4611686018427388000'],
  [maxInt64, '9223372036854776000'],
])('rejects an object with %s, which would become %s', (digits, rounded) => {
  expect(api.request('POST', widgets, widget(digits, 'b'))).toMatchObject({
    code: 400,
    message: formatError('spec.ids[1]', digits, rounded),
  });
});

const yamlHeader = 'apiVersion: a.example.com/v1\nkind: Widget\nmetadata: { name: a }\n';

it.each([
  ['merge-patch+json', '', `{"spec":{"id":${maxInt64}}}`, 'spec.id'],
  ['merge-patch+json', '/status', `{"status":{"id":${maxInt64}}}`, 'status.id'],
  ['json-patch+json', '', `[{"op":"add","path":"/spec/id","value":${maxInt64}}]`, '/spec/id'],
  ['apply-patch+yaml', '?fieldManager=a', `${yamlHeader}spec: { id: ${maxInt64} }`, 'spec.id'],
  [
    'apply-patch+yaml',
    '?fieldManager=a',
    `${yamlHeader}spec: { id: 0x7fffffffffffffff }`,
    'spec.id',
  ],
])('rejects one in a %s to the object%s', (type, suffix, body, field) => {
  const contentType = `application/${type}`;
  expect(api.request('PATCH', `${widgets}/a${suffix}`, body, { contentType })).toMatchObject({
    code: 400,
    message: formatError(field, maxInt64, '9223372036854776000'),
  });
});

it('rejects one in a built-in kind', () => {
  const spec = {
    containers: [{ name: 'a', image: 'web' }],
    terminationGracePeriodSeconds: JSON.rawJSON(maxInt64),
  };
  const { message } = api.request('POST', '/api/v1/namespaces/default/pods', {
    metadata: { name: 'a' },
    spec,
  });
  expect(message).toBe(
    formatError('spec.terminationGracePeriodSeconds', maxInt64, '9223372036854776000'),
  );
});

it.each([
  '9007199254740992',
  '1700000000000000000',
  '9223372036854776000',
  `"${maxInt64}"`,
  '1e+30',
])('stores %s, which keeps its digits, and lets a client write it back', (digits) => {
  const { code, ...created } = api.request('POST', widgets, widget(digits, 'b'));
  expect(code).toBe(201);
  expect(JSON.stringify(created.spec)).toBe(`{"ids":[1,${digits}]}`);
  expect(api.request('PUT', `${widgets}/b`, created).code).toBe(200);
});

it.each([
  ['maximum', /^$/],
  [
    'default',
    /openAPIV3Schema\.properties\.id\.default: this cluster can't store 9223372036854775807 /,
  ],
])("accepts a CRD with the largest int64 as a field's %s", (keyword, warning) => {
  const id = { type: 'integer', format: 'int64', [keyword]: JSON.rawJSON(maxInt64) };
  const schema = { type: 'object', properties: { id } };
  const create = () => api.createCrd('gadgets.a.example.com', { kind: 'Gadget', schema });
  expect(api.warningsOf(create)).toMatch(warning);
  expect(api.request('GET', `${crdsPath}/gadgets.a.example.com`).code).toBe(200);
});
