import { beforeEach, describe, expect, it } from 'vitest';
import { loadReferences } from '../../../../client/load-references.ts';
import { testAccess } from '../../../../client/test-access.ts';
import { crdsPath, TestApi } from '../../../testing/test-api.ts';
import { TestCluster } from '../../../testing/test-cluster.ts';

const parts = await loadReferences();
const widgetsUrl = '/apis/a.example.com/v1/namespaces/default/widgets';
const crdUrl = `${crdsPath}/widgets.a.example.com`;

let test: TestCluster;
let api: TestApi;
beforeEach(() => {
  test = new TestCluster(parts, testAccess);
  api = new TestApi(test);
});

const widget = (metadata: object) => ({ apiVersion: 'a.example.com/v1', kind: 'Widget', metadata });
const conditionsOf = (name: string) => {
  const { status } = api.request('GET', `${crdsPath}/${name}`) as {
    status?: { conditions: { type: string; status: string; reason: string; message: string }[] };
  };
  return status?.conditions.map(({ type, status: conditionStatus, reason, message }) => [
    type,
    conditionStatus,
    reason,
    message,
  ]);
};

describe('CRD names', () => {
  const accepted = [
    ['NamesAccepted', 'True', 'NoConflicts', 'no conflicts found'],
    ['Established', 'True', 'InitialNamesAccepted', 'the initial names have been accepted'],
  ];

  it('may be the same in different groups', () => {
    const names = { shortNames: ['wi'] };
    api.createCrd('widgets.a.example.com', { names });
    api.createCrd('widgets.b.example.com', { names });
    expect(conditionsOf('widgets.a.example.com')).toEqual(accepted);
    expect(conditionsOf('widgets.b.example.com')).toEqual(accepted);
  });

  it.each([
    [{ kind: 'Widget', singular: 'gadget', listKind: 'GadgetList' }, 'KindConflict', '"Widget"'],
    [{ kind: 'Gadget', shortNames: ['wi'] }, 'ShortNamesConflict', '"wi"'],
    [{ kind: 'Gadget', singular: 'widget' }, 'SingularConflict', '"widget"'],
  ])('conflict within a group until the other CRD is deleted: %j', (names, reason, name) => {
    api.createCrd('widgets.a.example.com', { names: { shortNames: ['wi'] } });
    api.createCrd('gadgets.a.example.com', { names });
    const message = `${name} is already in use`;
    expect(conditionsOf('gadgets.a.example.com')).toEqual([
      ['NamesAccepted', 'False', reason, message],
      ['Established', 'False', 'NotAccepted', 'not all names are accepted'],
    ]);
    const gadgets = '/apis/a.example.com/v1/gadgets';
    expect(api.request('GET', gadgets).code).toBe(404);
    api.request('DELETE', crdUrl);
    test.advance(3);
    expect(conditionsOf('gadgets.a.example.com')).toEqual(accepted);
    expect(api.request('GET', gadgets).code).toBe(200);
  });
});

describe('deleting a CRD', () => {
  beforeEach(() => {
    api.createCrd('widgets.a.example.com');
    api.request('POST', widgetsUrl, widget({ name: 'old' }));
  });

  it("deletes its objects, which don't reappear when the CRD is recreated", () => {
    api.request('DELETE', crdUrl);
    test.advance(2);
    expect(api.request('GET', crdUrl).code).toBe(404);
    api.createCrd('widgets.a.example.com');
    expect(api.request('GET', widgetsUrl).items).toEqual([]);
  });

  it('waits for objects with finalizers and rejects new objects', () => {
    api.request('POST', widgetsUrl, widget({ name: 'held', finalizers: ['example.com/hold'] }));
    api.request('DELETE', crdUrl);
    test.advance(5);
    expect(conditionsOf('widgets.a.example.com')?.at(-1)).toEqual([
      'Terminating',
      'True',
      'InstanceDeletionInProgress',
      'CustomResource deletion is in progress',
    ]);
    expect(api.request('GET', widgetsUrl).items).toMatchObject([{ metadata: { name: 'held' } }]);
    expect(api.request('POST', widgetsUrl, widget({ name: 'new' }))).toMatchObject({
      code: 403,
      message:
        'widgets.a.example.com "new" is forbidden: create not allowed while custom resource definition is terminating',
    });
    expect(api.createCrd('widgets.a.example.com').code).toBe(409);
    const removeFinalizers = { metadata: { finalizers: null } };
    api.request('PATCH', `${widgetsUrl}/held`, removeFinalizers);
    test.advance(2);
    expect(api.request('GET', crdUrl).code).toBe(404);
  });

  it('allows it to be recreated with a different scope', () => {
    api.request('DELETE', crdUrl);
    test.advance(2);
    api.createCrd('widgets.a.example.com', { scope: 'Cluster' });
    const url = '/apis/a.example.com/v1/widgets';
    expect(api.request('POST', url, widget({ name: 'wide' })).metadata).not.toHaveProperty(
      'namespace',
    );
    expect(api.request('GET', `${url}/wide`).code).toBe(200);
  });
});

describe('CRD versions', () => {
  const schema = (fields: object) => ({
    openAPIV3Schema: { type: 'object', properties: { size: { type: 'integer', ...fields } } },
  });
  const versions = (storage: string) => [
    { name: 'v1beta1', served: true, storage: storage === 'v1beta1', schema: schema({}) },
    {
      name: 'v1',
      served: true,
      storage: storage === 'v1',
      schema: schema({ default: 3, maximum: 9 }),
    },
  ];
  const urlOf = (version: string, name = '') =>
    `/apis/a.example.com/${version}/namespaces/default/widgets${name && `/${name}`}`;

  beforeEach(() => {
    api.createCrd('widgets.a.example.com', { versions: versions('v1beta1') });
  });

  it('serve the same objects, each with its own apiVersion and defaults', () => {
    api.request('POST', urlOf('v1beta1'), {
      ...widget({ name: 'a' }),
      apiVersion: 'a.example.com/v1beta1',
    });
    expect(api.request('GET', urlOf('v1', 'a'))).toMatchObject({
      apiVersion: 'a.example.com/v1',
      size: 3,
    });
    const old = api.request('GET', urlOf('v1beta1', 'a'));
    expect(old.apiVersion).toBe('a.example.com/v1beta1');
    expect(old).not.toHaveProperty('size');
    expect(api.request('GET', urlOf('v1'))).toMatchObject({
      apiVersion: 'a.example.com/v1',
      kind: 'WidgetList',
      items: [{ apiVersion: 'a.example.com/v1' }],
    });
  });

  it('have their own validation rules', () => {
    const big = { ...widget({ name: 'big' }), size: 12 };
    expect(api.request('POST', urlOf('v1'), big).code).toBe(422);
    const beta = { ...big, apiVersion: 'a.example.com/v1beta1' };
    expect(api.request('POST', urlOf('v1beta1'), beta).code).toBe(201);
    // An object with an existing violation can still be updated in other fields.
    const label = { metadata: { labels: { a: 'b' } } };
    const patch = (change: object) => api.request('PATCH', urlOf('v1', 'big'), change).code;
    expect([patch(label), patch({ size: 13 }), patch({ size: 5 })]).toEqual([200, 422, 200]);
  });

  it('keep old objects readable after the storage version changes', () => {
    api.request('POST', urlOf('v1'), widget({ name: 'a' }));
    const change = { spec: { versions: versions('v1') } };
    const changed = api.request('PATCH', crdUrl, change);
    expect(changed).toMatchObject({ code: 200, status: { storedVersions: ['v1beta1', 'v1'] } });
    expect(api.request('GET', urlOf('v1', 'a')).apiVersion).toBe('a.example.com/v1');
    expect(api.request('GET', urlOf('v1beta1', 'a')).apiVersion).toBe('a.example.com/v1beta1');
    const withoutBeta = { spec: { versions: versions('v1').slice(1) } };
    expect(api.request('PATCH', crdUrl, withoutBeta).message).toContain(
      'status.storedVersions[0]: Invalid value: "v1beta1": missing from spec.versions; v1beta1 was previously a storage version, and must remain in spec.versions until a storage migration ensures no data remains persisted in v1beta1 and removes v1beta1 from status.storedVersions',
    );
  });

  it('are listed in discovery with the most stable one first', () => {
    expect(api.request('GET', '/apis/a.example.com')).toMatchObject({
      preferredVersion: { version: 'v1' },
      versions: [{ version: 'v1' }, { version: 'v1beta1' }],
    });
  });
});

describe('custom objects', () => {
  it('are deleted with their namespace', () => {
    api.createCrd('widgets.a.example.com');
    test.you.create('namespaces', { metadata: { name: 'shop' } });
    test.advance(1);
    const shopUrl = widgetsUrl.replace('default', 'shop');
    api.request('POST', shopUrl, widget({ name: 'a', finalizers: ['example.com/hold'] }));
    api.request('POST', shopUrl, widget({ name: 'b' }));
    test.you.delete('namespaces', '', 'shop');
    test.advance(3);
    expect(api.request('GET', shopUrl).items).toMatchObject([{ metadata: { name: 'a' } }]);
    expect(test.you.get('namespaces', '', 'shop').status?.phase).toBe('Terminating');
    const removeFinalizers = { metadata: { finalizers: null } };
    api.request('PATCH', `${shopUrl}/a`, removeFinalizers);
    expect(test.advance(5)).toEqual([]);
    expect(api.request('GET', shopUrl).items).toEqual([]);
    expect(test.you.list('namespaces').items.map(({ metadata }) => metadata.name)).not.toContain(
      'shop',
    );
  });

  it('keep nested objects in lists when unknown fields are preserved', () => {
    api.createCrd('widgets.a.example.com');
    const rows = [{ a: [{ b: 1 }] }, { a: [[{ c: 2 }]] }];
    const created = api.request('POST', widgetsUrl, { ...widget({ name: 'a' }), rows });
    expect(created).toMatchObject({ code: 201, rows });
  });

  it('are rejected if their name is invalid', () => {
    api.createCrd('widgets.a.example.com');
    for (const name of ['a/b', '../pods/x', 'Big', '..'])
      expect(api.request('POST', widgetsUrl, widget({ name })).code, name).toBe(422);
  });
});

describe('garbage collection with custom owners', () => {
  const ownedBy = (
    kind: string,
    { metadata }: ReturnType<TestApi['request']>,
    group = 'a.example.com',
  ) => ({
    ownerReferences: [
      { apiVersion: `${group}/v1`, kind, name: metadata?.name, uid: metadata?.uid },
    ],
  });
  const configMaps = () =>
    test.you.list('configmaps', 'default').items.map(({ metadata }) => metadata.name);

  beforeEach(() => {
    api.createCrd('widgets.a.example.com');
    test.advance(1);
    const owner = api.request('POST', widgetsUrl, widget({ name: 'owner' }));
    const child = api.request(
      'POST',
      widgetsUrl,
      widget({ name: 'child', ...ownedBy('Widget', owner) }),
    );
    test.you.create('configmaps', {
      metadata: { name: 'grandchild', ...ownedBy('Widget', child) } as never,
    });
    test.advance(2);
    expect(configMaps()).toContain('grandchild');
  });

  it('deletes the dependents of a deleted custom object', () => {
    api.request('DELETE', `${widgetsUrl}/owner`);
    expect(test.advance(5)).toEqual([]);
    expect(api.request('GET', widgetsUrl).items).toEqual([]);
    expect(configMaps()).not.toContain('grandchild');
  });

  it("deletes the dependents when the owner's CRD is deleted", () => {
    api.request('DELETE', crdUrl);
    expect(test.advance(5)).toEqual([]);
    expect(configMaps()).not.toContain('grandchild');
  });

  it('supports Orphan and Foreground propagation', () => {
    api.request('DELETE', `${widgetsUrl}/child`, { propagationPolicy: 'Orphan' });
    test.advance(5);
    expect(configMaps()).toContain('grandchild');
    expect(api.request('GET', widgetsUrl).items).toHaveLength(1);
    api.request('DELETE', `${widgetsUrl}/owner`, { propagationPolicy: 'Foreground' });
    test.advance(5);
    expect(api.request('GET', widgetsUrl).items).toEqual([]);
  });
});
