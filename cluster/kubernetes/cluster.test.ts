import { ApiError, type ListOptions } from 'course/kit';
import { beforeAll, describe, expect, it } from 'vitest';
import { loadReferences } from '../client/load-references.ts';
import type { ClusterParts } from './parts.ts';
import { TestCluster } from './testing/test-cluster.ts';

let parts: ClusterParts;
beforeAll(async () => {
  parts = await loadReferences();
});

function refusalOf(work: () => unknown): string {
  try {
    work();
  } catch (error) {
    if (error instanceof ApiError) return `${error.code} ${error.message}`;
    throw error;
  }
  return 'not refused';
}

describe('a cluster of references', () => {
  it('runs the Pods of a Deployment, and tells in Events what was done', () => {
    const test = new TestCluster(parts);
    test.deploy('web', 2);
    expect(test.advance(15)).toEqual([]);
    expect(test.pods.map(({ status }) => status?.phase)).toEqual(['Running', 'Running']);
    const told = test.you
      .list('events')
      .items.map(({ source, involvedObject, reason }) =>
        [source?.component, reason, involvedObject.kind].join(' '),
      );
    expect([...new Set(told)].sort()).toEqual([
      'default-scheduler Scheduled Pod',
      'deployment-controller ScalingReplicaSet Deployment',
      'kubelet Started Pod',
      'replicaset-controller SuccessfulCreate ReplicaSet',
    ]);
  });

  it('has the namespace default, and takes nothing into one that does not exist', () => {
    const { you } = new TestCluster(parts);
    expect(you.list('namespaces').items.map(({ metadata }) => metadata.name)).toEqual([
      'default',
      'kube-node-lease',
      'kube-public',
      'kube-system',
    ]);
    const create = () => you.create('pods', { metadata: { name: 'a', namespace: 'shop' } });
    expect(refusalOf(create)).toBe('404 namespaces "shop" not found');
  });

  it('gives each Service an address that it keeps', () => {
    const { you } = new TestCluster(parts);
    const make = (name: string) =>
      you.create('services', { metadata: { name }, spec: { ports: [{ port: 80 }] } });
    expect([make('a'), make('b')].map(({ spec }) => spec?.clusterIP)).toEqual([
      '10.96.1.1',
      '10.96.1.2',
    ]);
    const spec = { ports: [{ port: 81 }] };
    expect(you.update('services', { metadata: { name: 'a' }, spec }).spec?.clusterIP).toBe(
      '10.96.1.1',
    );
    you.delete('services', 'default', 'a');
    expect(make('c').spec?.clusterIP).toBe('10.96.1.1');
  });

  it('a dry run is judged and answered, and nothing is written', () => {
    const test = new TestCluster(parts);
    test.deploy('web', 1);
    test.advance(5);
    const dry = test.cluster.clientOf('you', { dryRun: true });
    const { resourceVersion } = test.you.list('deployments').metadata;
    const web = test.you.get('deployments', 'default', 'web');
    const scaled = dry.update('deployments', { ...web, spec: { ...web.spec!, replicas: 5 } });
    expect(scaled.spec?.replicas).toBe(5);
    expect(dry.create('configmaps', { metadata: { name: 'a' } }).metadata.uid).toMatch(/^uid-/);
    dry.delete('deployments', 'default', 'web');
    expect(refusalOf(() => dry.create('pods', {}))).toMatch(/^422 .*metadata.name/);
    expect(refusalOf(() => dry.create('deployments', web))).toMatch(/^409 .*already exists/);
    expect(test.you.list('deployments')).toMatchObject({
      metadata: { resourceVersion },
      items: [{ spec: { replicas: 1 } }],
    });
  });

  it('selects by labels and fields, and refuses what makes no sense', () => {
    const test = new TestCluster(parts);
    test.deploy('web', 1);
    test.deploy('db', 1);
    test.advance(10);
    const find = (options: ListOptions) =>
      test.you.list('pods', 'default', options).items.map(({ metadata }) => metadata.labels?.app);
    expect(find({ labelSelector: 'app in (web)', fieldSelector: 'spec.nodeName=node-1' })).toEqual([
      'web',
    ]);
    expect(find({ fieldSelector: 'spec.nodeName!=node-1' })).toEqual([]);
    expect(refusalOf(() => find({ labelSelector: 'app=(' }))).toMatch(/^400 unable to parse/);
    expect(refusalOf(() => find({ fieldSelector: 'spec.color=red' }))).toMatch(
      /^400 .*field label not supported: spec.color/,
    );
  });

  it('changes objects by patches as kubectl sends them', () => {
    const test = new TestCluster(parts);
    test.deploy('web', 1);
    const containers = [{ name: 'nginx', image: 'nginx:2' }];
    const patch = { spec: { replicas: 2, template: { spec: { containers } } } };
    const sent = { type: 'strategic', patch } as const;
    const { spec } = test.you.patch('deployments', 'default', 'web', sent);
    expect([spec?.replicas, spec?.template.spec?.containers]).toMatchObject([2, containers]);
  });

  it('lets people do what a new role allows from the next round on', () => {
    const { cluster, you } = new TestCluster(parts);
    const guest = cluster.clientOf('guest');
    expect(refusalOf(() => guest.list('pods', 'default'))).toBe(
      '403 pods is forbidden: User "guest" cannot list resource "pods" in API group "" in the namespace "default"',
    );
    you.create('rolebindings', {
      metadata: { name: 'guests' },
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'view' },
      subjects: [{ kind: 'User', apiGroup: 'rbac.authorization.k8s.io', name: 'guest' }],
    });
    cluster.round();
    expect(guest.list('pods', 'default').items).toEqual([]);
    expect(refusalOf(() => guest.list('secrets', 'default'))).toMatch(/^403/);
    expect(refusalOf(() => cluster.clientOf('stranger').list('pods'))).toBe('401 Unauthorized');
  });
});

it('a component that throws does not end the others’ turns, and is named', () => {
  const part = parts['proxy/endpointslice-controller'];
  class Broken extends part.EndpointSliceController {
    override sync(): never {
      throw new TypeError('pods is not iterable');
    }
  }
  const broken = { ...part, EndpointSliceController: Broken };
  const test = new TestCluster({ ...parts, 'proxy/endpointslice-controller': broken });
  test.deploy('web', 1);
  test.you.create('services', { metadata: { name: 'web' }, spec: { ports: [{ port: 80 }] } });
  const failures = test.advance(15);
  expect(test.pods.map(({ status }) => status?.phase)).toEqual(['Running']);
  expect(new Set(failures.map(({ component, error }) => `${component}: ${error}`))).toEqual(
    new Set(['endpointslice controller: TypeError: pods is not iterable']),
  );
});
