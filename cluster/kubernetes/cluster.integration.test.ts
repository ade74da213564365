import { ApiError, type ListOptions } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { loadReferences } from '../client/load-references.ts';
import { TestCluster } from './testing/test-cluster.ts';

const parts = await loadReferences();

function getApiError(call: () => unknown): string {
  try {
    call();
  } catch (error) {
    if (error instanceof ApiError) return `${error.code} ${error.message}`;
    throw error;
  }
  return 'not refused';
}

describe('a cluster of reference solutions', () => {
  it("runs a Deployment's Pods and records Events for each step", () => {
    const test = new TestCluster(parts);
    test.deploy('web', 2);
    expect(test.advance(15)).toEqual([]);
    expect(test.pods.map(({ status }) => status?.phase)).toEqual(['Running', 'Running']);
    const events = test.you
      .list('events')
      .items.map(({ source, involvedObject, reason }) =>
        [source?.component, reason, involvedObject.kind].join(' '),
      );
    expect([...new Set(events)].sort()).toEqual([
      'default-scheduler Scheduled Pod',
      'deployment-controller ScalingReplicaSet Deployment',
      'kubelet Started Pod',
      'replicaset-controller SuccessfulCreate ReplicaSet',
    ]);
  });

  it('starts with the built-in namespaces and rejects objects in a missing one', () => {
    const { you } = new TestCluster(parts);
    expect(you.list('namespaces').items.map(({ metadata }) => metadata.name)).toEqual([
      'default',
      'kube-node-lease',
      'kube-public',
      'kube-system',
    ]);
    const create = () => you.create('pods', { metadata: { name: 'a', namespace: 'shop' } });
    expect(getApiError(create)).toBe('404 namespaces "shop" not found');
  });

  it('allocates a stable cluster IP for each Service, and reuses it after deletion', () => {
    const { you } = new TestCluster(parts);
    const createService = (name: string) =>
      you.create('services', { metadata: { name }, spec: { ports: [{ port: 80 }] } });
    expect([createService('a'), createService('b')].map(({ spec }) => spec?.clusterIP)).toEqual([
      '10.96.1.1',
      '10.96.1.2',
    ]);
    const spec = { ports: [{ port: 81 }] };
    expect(you.update('services', { metadata: { name: 'a' }, spec }).spec?.clusterIP).toBe(
      '10.96.1.1',
    );
    you.delete('services', 'default', 'a');
    expect(createService('c').spec?.clusterIP).toBe('10.96.1.1');
  });

  it('validates a dry run and returns the result without storing it', () => {
    const test = new TestCluster(parts);
    test.deploy('web', 1);
    test.advance(5);
    const dryRunClient = test.cluster.clientOf('you', { dryRun: true });
    const { resourceVersion } = test.you.list('deployments').metadata;
    const web = test.you.get('deployments', 'default', 'web');
    const scaled = dryRunClient.update('deployments', {
      ...web,
      spec: { ...web.spec!, replicas: 5 },
    });
    expect(scaled.spec?.replicas).toBe(5);
    expect(dryRunClient.create('configmaps', { metadata: { name: 'a' } }).metadata.uid).toMatch(
      /^uid-/,
    );
    dryRunClient.delete('deployments', 'default', 'web');
    expect(getApiError(() => dryRunClient.create('pods', {}))).toMatch(/^422 .*metadata.name/);
    expect(getApiError(() => dryRunClient.create('deployments', web))).toMatch(
      /^409 .*already exists/,
    );
    expect(test.you.list('deployments')).toMatchObject({
      metadata: { resourceVersion },
      items: [{ spec: { replicas: 1 } }],
    });
  });

  it('filters by label and field selectors, and rejects invalid ones', () => {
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
    expect(getApiError(() => find({ labelSelector: 'app=(' }))).toMatch(/^400 unable to parse/);
    expect(getApiError(() => find({ fieldSelector: 'spec.color=red' }))).toMatch(
      /^400 .*field label not supported: spec.color/,
    );
  });

  it('applies a strategic merge patch as sent by kubectl', () => {
    const test = new TestCluster(parts);
    test.deploy('web', 1);
    const containers = [{ name: 'nginx', image: 'nginx:2' }];
    const patch = { spec: { replicas: 2, template: { spec: { containers } } } };
    const request = { type: 'strategic', patch } as const;
    const { spec } = test.you.patch('deployments', 'default', 'web', request);
    expect([spec?.replicas, spec?.template.spec?.containers]).toMatchObject([2, containers]);
  });

  it("grants a new role's permissions from the next round on", () => {
    const { cluster, you } = new TestCluster(parts);
    const guest = cluster.clientOf('guest');
    expect(getApiError(() => guest.list('pods', 'default'))).toBe(
      '403 pods is forbidden: User "guest" cannot list resource "pods" in API group "" in the namespace "default"',
    );
    you.create('rolebindings', {
      metadata: { name: 'guests' },
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'view' },
      subjects: [{ kind: 'User', apiGroup: 'rbac.authorization.k8s.io', name: 'guest' }],
    });
    cluster.round();
    expect(guest.list('pods', 'default').items).toEqual([]);
    expect(getApiError(() => guest.list('secrets', 'default'))).toMatch(/^403/);
    expect(getApiError(() => cluster.clientOf('stranger').list('pods'))).toBe('401 Unauthorized');
  });
});

it('reports a component that throws, and keeps running the others', () => {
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
