import { beforeEach, describe, expect, it } from 'vitest';
import { loadReferences } from '../../../../client/load-references.ts';
import { testAccess } from '../../../../client/test-access.ts';
import { crdsPath, TestApi } from '../../../testing/test-api.ts';
import { TestCluster } from '../../../testing/test-cluster.ts';

const parts = await loadReferences();

let test: TestCluster;
let api: TestApi;
beforeEach(() => {
  test = new TestCluster(parts, testAccess);
  api = new TestApi(test);
});

const pathOf = (group: string, plural = 'widgets') =>
  `/apis/${group}/v1/namespaces/default/${plural}`;

function create(group: string, name: string, kind = 'Widget', plural = 'widgets') {
  const object = { apiVersion: `${group}/v1`, kind, metadata: { name }, from: group };
  return api.request('POST', pathOf(group, plural), object);
}

const namesIn = (path: string): (string | undefined)[] => {
  const { items } = api.request('GET', path) as { items?: { metadata: { name: string } }[] };
  return (items ?? []).map(({ metadata }) => metadata.name);
};

describe('two resources with the same plural in different groups', () => {
  beforeEach(() => {
    for (const group of ['a.example.com', 'b.example.com']) {
      expect(api.createCrd(`widgets.${group}`).code).toBe(201);
      expect(create(group, 'same').code).toBe(201);
    }
  });

  it('keep separate objects, even with the same name', () => {
    create('a.example.com', 'only-a');
    expect(namesIn(pathOf('a.example.com'))).toEqual(['only-a', 'same']);
    expect(namesIn(pathOf('b.example.com'))).toEqual(['same']);
    expect(api.request('GET', `${pathOf('b.example.com')}/same`)).toMatchObject({
      apiVersion: 'b.example.com/v1',
      from: 'b.example.com',
    });
  });

  it('have separate watches', () => {
    const registry = (group: string) =>
      test.cluster.apiserver.admit(
        { name: 'you', groups: [], uid: '', extra: {} },
        test.cluster.apiserver.catalog.customResources
          .served()
          .find((each) => each.group === group)!,
      );
    const watch = registry('a.example.com').watch('', { resourceVersion: '1' });
    expect(watch.drain().map(({ object }) => object)).toMatchObject([
      { apiVersion: 'a.example.com/v1', metadata: { name: 'same' } },
    ]);
  });

  it('keep their objects when the other CRD is deleted', () => {
    api.request('DELETE', `${crdsPath}/widgets.a.example.com`);
    test.advance(3);
    expect(api.request('GET', pathOf('a.example.com')).code).toBe(404);
    expect(namesIn(pathOf('b.example.com'))).toEqual(['same']);
  });

  it('include their group in their etcd keys, as in a real cluster', () => {
    const { kvs } = test.cluster.etcd.range('/registry/a', { rangeEnd: '/registry/c' });
    const keys = kvs.map(({ key }) => key).filter((key) => key.includes('.example.com/'));
    expect(keys).toEqual([
      '/registry/a.example.com/widgets/default/same',
      '/registry/b.example.com/widgets/default/same',
    ]);
  });
});

describe('a custom resource with the same name as a built-in one', () => {
  it.each([
    ['services', 'serving.example.dev', 'Service'],
    ['ingresses', 'net.example.dev', 'Ingress'],
    ['events', 'things.example.dev', 'Event'],
    ['namespaces', 'places.example.dev', 'Namespace'],
  ])('is stored separately from the built-in %s', (plural, group, kind) => {
    const core = {
      services: '/api/v1/services',
      ingresses: '/apis/networking.k8s.io/v1/ingresses',
    };
    const builtIn = core[plural as keyof typeof core] ?? `/api/v1/${plural}`;
    const before = namesIn(builtIn);
    api.createCrd(`${plural}.${group}`, { kind });
    expect(create(group, 'default', kind, plural).code).toBe(201);
    expect(namesIn(builtIn)).toEqual(before);
    expect(api.request('DELETE', `${pathOf(group, plural)}/default`).code).toBe(200);
    create(group, 'other', kind, plural);
    api.request('DELETE', `${crdsPath}/${plural}.${group}`);
    test.advance(3);
    expect(namesIn(builtIn)).toEqual(before);
    expect(api.request('GET', pathOf(group, plural)).code).toBe(404);
  });

  it("doesn't inherit the built-in resource's field selectors", () => {
    api.createCrd('services.serving.example.dev', { kind: 'Service' });
    const path = pathOf('serving.example.dev', 'services');
    expect(api.request('GET', `${path}?fieldSelector=spec.type%3Dx`).code).toBe(400);
    expect(api.request('GET', `${path}?fieldSelector=metadata.name%3Dx`).code).toBe(200);
  });
});
