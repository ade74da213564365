import type { Unstructured } from 'course/kit';
import { beforeEach, describe, expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { testAccess } from '../../../client/test-access.ts';
import { TestApi, type TestResponse } from '../../testing/test-api.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

const parts = await loadReferences();
let test: TestCluster;
let api: TestApi;

beforeEach(() => {
  test = new TestCluster(parts, testAccess);
  api = new TestApi(test);
  test.advance(1);
});

const podsUrl = '/api/v1/namespaces/default/pods';

describe('LimitRange admission', () => {
  it('applies default requests and limits, and records them in an annotation', () => {
    createLimitRange({
      type: 'Container',
      default: { memory: '512Mi' },
      defaultRequest: { memory: '256Mi' },
    });
    const { spec, metadata } = createPod('web') as CreatedPod;
    expect(spec.containers[0]?.resources).toEqual({
      limits: { memory: '512Mi' },
      requests: { memory: '256Mi' },
    });
    expect(metadata?.annotations).toEqual({
      'kubernetes.io/limit-ranger':
        'LimitRanger plugin set: memory request for container main; memory limit for container main',
    });
  });

  it('defaults the limit to the maximum, and the request to the default limit', () => {
    createLimitRange({ type: 'Container', max: { cpu: '800m' }, min: { cpu: '200m' } });
    const { spec } = createPod('web') as CreatedPod;
    expect(spec.containers[0]?.resources).toEqual({
      limits: { cpu: '800m' },
      requests: { cpu: '800m' },
    });
  });

  it.each([
    [
      { limits: { cpu: '1500m' }, requests: { cpu: '500m' } },
      'maximum cpu usage per Container is 800m, but limit is 1500m',
    ],
    [
      { limits: { cpu: '800m' }, requests: { cpu: '100m' } },
      'minimum cpu usage per Container is 200m, but request is 100m',
    ],
  ])('rejects %o', (resources, message) => {
    createLimitRange({ type: 'Container', max: { cpu: '800m' }, min: { cpu: '200m' } });
    expect(createPod('web', resources)).toMatchObject({
      code: 403,
      message: `pods "web" is forbidden: ${message}`,
    });
  });

  it('rejects a PersistentVolumeClaim that is too large', () => {
    createLimitRange({
      type: 'PersistentVolumeClaim',
      max: { storage: '2Gi' },
      min: { storage: '1Gi' },
    });
    const createClaim = (storage: string) =>
      api.request('POST', '/api/v1/namespaces/default/persistentvolumeclaims', {
        metadata: { name: `of-${storage.toLowerCase()}` },
        spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage } } },
      });
    expect(createClaim('2Gi').code).toBe(201);
    expect(createClaim('5Gi').message).toContain(
      'maximum storage usage per PersistentVolumeClaim is 2Gi, but request is 5Gi',
    );
  });
});

describe('ResourceQuota admission', () => {
  const podResources = { limits: { memory: '800Mi' }, requests: { memory: '600Mi' } };

  it('reports usage and rejects a Pod that exceeds the quota', () => {
    createQuota({ 'requests.memory': '1Gi', 'limits.memory': '2Gi' });
    expect(createPod('one', podResources).code).toBe(201);
    test.advance(3);
    expect(test.you.get('resourcequotas', 'default', 'quota').status).toEqual({
      hard: { 'limits.memory': '2Gi', 'requests.memory': '1Gi' },
      used: { 'limits.memory': '800Mi', 'requests.memory': '600Mi' },
    });
    expect(
      createPod('two', { limits: { memory: '1Gi' }, requests: { memory: '700Mi' } }),
    ).toMatchObject({
      code: 403,
      message:
        'pods "two" is forbidden: exceeded quota: quota, requested: requests.memory=700Mi, used: requests.memory=600Mi, limited: requests.memory=1Gi',
    });
  });

  it('requires each container to specify the resources that the quota limits', () => {
    createQuota({ 'limits.cpu': '2', 'requests.memory': '1Gi' });
    expect(createPod('web').message).toBe(
      'pods "web" is forbidden: failed quota: quota: must specify limits.cpu for: main; requests.memory for: main',
    );
  });

  it('limits object counts and releases quota when an object is deleted', () => {
    createQuota({ pods: '1', 'count/configmaps': '2' });
    expect(createPod('one').code).toBe(201);
    expect(createPod('two').message).toContain('requested: pods=1, used: pods=1, limited: pods=1');
    test.you.delete('pods', 'default', 'one', { gracePeriodSeconds: 0 });
    expect(createPod('two').code).toBe(201);
  });

  it('applies to the Pods of a Deployment', () => {
    createQuota({ pods: '2' });
    test.deploy('web', 3);
    test.advance(10);
    expect(test.pods).toHaveLength(2);
    const { items } = test.you.list('events');
    expect(items.find(({ reason }) => reason === 'FailedCreate')?.message).toContain(
      'exceeded quota: quota, requested: pods=1, used: pods=2, limited: pods=2',
    );
  });

  it("doesn't charge quota for a dry run", () => {
    createQuota({ pods: '1' });
    expect(api.request('POST', `${podsUrl}?dryRun=All`, buildPod('one')).code).toBe(201);
    expect(createPod('one').code).toBe(201);
    expect(api.request('POST', `${podsUrl}?dryRun=All`, buildPod('two')).code).toBe(403);
  });
});

describe('the very next request is subject to', () => {
  it('the labels of a new namespace', () => {
    const labels = { 'pod-security.kubernetes.io/enforce': 'restricted' };
    api.request('POST', '/api/v1/namespaces', { metadata: { name: 'new', labels } });
    const response = api.request('POST', '/api/v1/namespaces/new/pods', buildPod('web'));
    expect(response.message).toContain('violates PodSecurity "restricted:latest"');
  });

  it('a new LimitRange', () => {
    const limits = [{ type: 'Container', default: { memory: '512Mi' } }];
    test.you.create('limitranges', { metadata: { name: 'limits' }, spec: { limits } });
    const { spec } = createPod('web') as CreatedPod;
    expect(spec.containers[0]?.resources).toMatchObject({ limits: { memory: '512Mi' } });
  });

  it('a new ResourceQuota', () => {
    const spec = { hard: { pods: '0' } };
    test.you.create('resourcequotas', { metadata: { name: 'quota' }, spec });
    expect(createPod('web').message).toContain('exceeded quota: quota');
  });
});

type CreatedPod = TestResponse & {
  readonly spec: { readonly containers: readonly { readonly resources?: object }[] };
};

function createLimitRange(item: object): void {
  test.you.create('limitranges', {
    metadata: { name: 'limits' },
    spec: { limits: [item as never] },
  });
  test.advance(1);
}

function createQuota(hard: Readonly<Record<string, string>>): void {
  test.you.create('resourcequotas', { metadata: { name: 'quota' }, spec: { hard } });
  test.advance(1);
}

function buildPod(name: string, resources?: object): Unstructured {
  const container = { name: 'main', image: 'web', ...(resources && { resources }) };
  return { metadata: { name }, spec: { containers: [container] } } as Unstructured;
}

function createPod(name: string, resources?: object): TestResponse {
  return api.request('POST', podsUrl, buildPod(name, resources));
}
