import type { Unstructured } from 'course/kit';
import { beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { testAccess } from '../../../client/fake-access.ts';
import { loadReferences } from '../../../client/load-references.ts';
import type { ClusterParts } from '../../parts.ts';
import { type Answered, TestApi } from '../../testing/test-api.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

let parts: ClusterParts;
let test: TestCluster;
let api: TestApi;

beforeAll(async () => {
  parts = await loadReferences();
});

beforeEach(() => {
  test = new TestCluster(parts, testAccess);
  api = new TestApi(test);
  test.pass(1);
});

const pods = '/api/v1/namespaces/default/pods';

describe('a LimitRange', () => {
  it('gives containers what is usual, and says so', () => {
    limit({ type: 'Container', default: { memory: '512Mi' }, defaultRequest: { memory: '256Mi' } });
    const { spec, metadata } = create('web') as Made;
    expect(spec.containers[0]?.resources).toEqual({
      limits: { memory: '512Mi' },
      requests: { memory: '256Mi' },
    });
    expect(metadata?.annotations).toEqual({
      'kubernetes.io/limit-ranger':
        'LimitRanger plugin set: memory request for container main; memory limit for container main',
    });
  });

  it('takes a maximum as the usual limit, and the usual limit as the usual request', () => {
    limit({ type: 'Container', max: { cpu: '800m' }, min: { cpu: '200m' } });
    const { spec } = create('web') as Made;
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
  ])('refuses %o', (resources, why) => {
    limit({ type: 'Container', max: { cpu: '800m' }, min: { cpu: '200m' } });
    expect(create('web', resources)).toMatchObject({
      code: 403,
      message: `pods "web" is forbidden: ${why}`,
    });
  });

  it('refuses volumes that are too large', () => {
    limit({ type: 'PersistentVolumeClaim', max: { storage: '2Gi' }, min: { storage: '1Gi' } });
    const claim = (storage: string) =>
      api.ask('POST', '/api/v1/namespaces/default/persistentvolumeclaims', {
        metadata: { name: `of-${storage.toLowerCase()}` },
        spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage } } },
      });
    expect(claim('2Gi').code).toBe(201);
    expect(claim('5Gi').message).toContain(
      'maximum storage usage per PersistentVolumeClaim is 2Gi, but request is 5Gi',
    );
  });
});

describe('a ResourceQuota', () => {
  const sizes = { limits: { memory: '800Mi' }, requests: { memory: '600Mi' } };

  it('refuses what goes beyond it, and tells what is used', () => {
    quota({ 'requests.memory': '1Gi', 'limits.memory': '2Gi' });
    expect(create('one', sizes).code).toBe(201);
    test.pass(3);
    expect(test.you.get('resourcequotas', 'default', 'quota').status).toEqual({
      hard: { 'limits.memory': '2Gi', 'requests.memory': '1Gi' },
      used: { 'limits.memory': '800Mi', 'requests.memory': '600Mi' },
    });
    expect(
      create('two', { limits: { memory: '1Gi' }, requests: { memory: '700Mi' } }),
    ).toMatchObject({
      code: 403,
      message:
        'pods "two" is forbidden: exceeded quota: quota, requested: requests.memory=700Mi, used: requests.memory=600Mi, limited: requests.memory=1Gi',
    });
  });

  it('wants to know what each container needs', () => {
    quota({ 'limits.cpu': '2', 'requests.memory': '1Gi' });
    expect(create('web').message).toBe(
      'pods "web" is forbidden: failed quota: quota: must specify limits.cpu for: main; requests.memory for: main',
    );
  });

  it('counts objects of any kind, and gives back what is deleted', () => {
    quota({ pods: '1', 'count/configmaps': '2' });
    expect(create('one').code).toBe(201);
    expect(create('two').message).toContain('requested: pods=1, used: pods=1, limited: pods=1');
    test.you.delete('pods', 'default', 'one', { gracePeriodSeconds: 0 });
    expect(create('two').code).toBe(201);
  });

  it('holds for the Pods of a Deployment, too', () => {
    quota({ pods: '2' });
    test.deploy('web', 3);
    test.pass(10);
    expect(test.pods).toHaveLength(2);
    const { items } = test.you.list('events');
    expect(items.find(({ reason }) => reason === 'FailedCreate')?.message).toContain(
      'exceeded quota: quota, requested: pods=1, used: pods=2, limited: pods=2',
    );
  });

  it('costs nothing in a dry run', () => {
    quota({ pods: '1' });
    expect(api.ask('POST', `${pods}?dryRun=All`, podOf('one')).code).toBe(201);
    expect(create('one').code).toBe(201);
    expect(api.ask('POST', `${pods}?dryRun=All`, podOf('two')).code).toBe(403);
  });
});

describe('what has just been made holds for a request that comes at once:', () => {
  it('the labels of a namespace', () => {
    const labels = { 'pod-security.kubernetes.io/enforce': 'restricted' };
    api.ask('POST', '/api/v1/namespaces', { metadata: { name: 'new', labels } });
    const made = api.ask('POST', '/api/v1/namespaces/new/pods', podOf('web'));
    expect(made.message).toContain('violates PodSecurity "restricted:latest"');
  });

  it('a LimitRange', () => {
    const limits = [{ type: 'Container', default: { memory: '512Mi' } }];
    test.you.create('limitranges', { metadata: { name: 'limits' }, spec: { limits } });
    const { spec } = create('web') as Made;
    expect(spec.containers[0]?.resources).toMatchObject({ limits: { memory: '512Mi' } });
  });

  it('a ResourceQuota', () => {
    const spec = { hard: { pods: '0' } };
    test.you.create('resourcequotas', { metadata: { name: 'quota' }, spec });
    expect(create('web').message).toContain('exceeded quota: quota');
  });
});

type Made = Answered & {
  readonly spec: { readonly containers: readonly { readonly resources?: object }[] };
};

function limit(item: object): void {
  test.you.create('limitranges', {
    metadata: { name: 'limits' },
    spec: { limits: [item as never] },
  });
  test.pass(1);
}

function quota(hard: Readonly<Record<string, string>>): void {
  test.you.create('resourcequotas', { metadata: { name: 'quota' }, spec: { hard } });
  test.pass(1);
}

function podOf(name: string, resources?: object): Unstructured {
  const container = { name: 'main', image: 'web', ...(resources && { resources }) };
  return { metadata: { name }, spec: { containers: [container] } } as Unstructured;
}

function create(name: string, resources?: object): Answered {
  return api.ask('POST', pods, podOf(name, resources));
}
