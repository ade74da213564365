import { beforeEach, describe, expect, it } from 'vitest';
import { loadReferences } from '../../../../client/load-references.ts';
import { buildClaim, buildGpuPod, request, where } from '../../../testing/devices.ts';
import { TestCluster } from '../../../testing/test-cluster.ts';
import { gpuLabel, noDevicesHint } from '../../gpu-driver/gpu-label.ts';
import { buildSlice, deviceClass } from '../../gpu-driver/objects.ts';

const noneLeft =
  '0/1 nodes are available: 1 cannot allocate all claims. still not schedulable, preemption: 0/1 nodes are available: 1 Preemption is not helpful for scheduling.';
let cluster: TestCluster;

beforeEach(async () => {
  cluster = new TestCluster(await loadReferences());
  settle();
  cluster.you.create('resourceclaimtemplates', {
    metadata: { name: 'gpu' },
    spec: { spec: buildClaim('').spec },
  });
  setGpus('2');
});

describe('the scheduler', () => {
  it('hands out each GPU once, even after a restart, and passes it on at once', () => {
    for (const name of 'abc') cluster.you.create('pods', buildGpuPod(name));
    settle();
    cluster.cluster.restart('scheduler');
    settle();
    expect([listDevices(), getState('c')]).toEqual([['gpu-0', 'gpu-1', undefined], noneLeft]);
    deletePod('a');
    expect([listDevices(), getState('c')]).toEqual([['gpu-1', 'gpu-0'], 'node-1']);
  });

  it('waits for the claim, its class and enough devices', () => {
    setGpus(null);
    createPod('a', 'pair');
    expect(getState('a')).toContain('"pair" not found');
    createClaim('pair', { requests: [request('gpu', { count: 2 })] });
    expect(getState('a')).toContain(
      'device class gpu.example.com does not exist. no new claims to deallocate, preemption: 0/1',
    );
    expect(listEvents('NoDevices')).toEqual([noDevicesHint]);
    setGpus('1');
    expect(getState('a')).toBe(noneLeft);
    setGpus('2');
    expect(getState('a')).toBe('node-1');
  });

  it("reports a selector's error on the Pod", () => {
    createClaim('typo', { requests: [request('gpu', where('modle == "x"'))] });
    createPod('a', 'typo');
    expect(getState('a')).toContain(
      'claim default/typo: selector #0: CEL runtime error: no such key: modle',
    );
  });

  it("doesn't preempt Pods for their devices", () => {
    for (const name of 'ab') createPod(name);
    createPod('urgent', undefined, { priorityClassName: 'system-node-critical' });
    expect([getState('urgent'), listEvents('Preempted')]).toEqual([noneLeft, []]);
  });

  it('moves an allocation from another node only once nobody has reserved it', () => {
    const claim = cluster.you.create('resourceclaims', buildClaim('far'));
    const matchFields = [{ key: 'metadata.name', operator: 'In', values: ['node-2'] }];
    const allocation = { devices: {}, nodeSelector: { nodeSelectorTerms: [{ matchFields }] } };
    const reservedFor = [{ resource: 'others', name: 'other', uid: 'other' }];
    const reserved = cluster.you.updateStatus('resourceclaims', {
      ...claim,
      status: { allocation, reservedFor },
    });
    createPod('a', 'far');
    expect(getState('a')).toContain('resourceclaim not available on the node');
    cluster.you.updateStatus('resourceclaims', { ...reserved, status: { allocation } });
    settle();
    expect([listDevices(), getState('a')]).toEqual([['gpu-0'], 'node-1']);
  });
});

describe('the resource claim controller', () => {
  it('keeps a shared claim allocated until its last Pod is gone, including one that set nodeName', () => {
    createClaim('shared');
    createPod('a', 'shared', { nodeName: 'node-1' });
    createPod('b', 'shared');
    deletePod('b');
    expect(listDevices()).toEqual(['gpu-0']);
    deletePod('a');
    expect(listDevices()).toEqual([undefined]);
    expect(
      cluster.you.get('resourceclaims', 'default', 'shared').metadata.finalizers ?? [],
    ).toEqual([]);
  });

  it("deletes a finished Pod's own claim", () => {
    createPod('a', undefined, { activeDeadlineSeconds: 5 });
    expect(listDevices()).toEqual(['gpu-0']);
    cluster.advance(10);
    expect([listDevices(), cluster.pods[0]?.status?.phase]).toEqual([[], 'Failed']);
  });

  it('reports a claim that exceeds the quota of its class', () => {
    const hard = { 'gpu.example.com.deviceclass.resource.k8s.io/devices': '1' };
    cluster.you.create('resourcequotas', { metadata: { name: 'gpus' }, spec: { hard } });
    settle();
    for (const name of 'ab') createPod(name);
    expect(listDevices()).toEqual(['gpu-0']);
    expect(listEvents('FailedResourceClaimCreation')[0]).toContain('exceeded quota: gpus');
  });
});

describe('the GPU driver', () => {
  const countObjects = () =>
    (['resourceslices', 'deviceclasses'] as const).map(
      (each) => cluster.you.list(each).items.length,
    );

  it('removes its objects with the node', () => {
    expect(countObjects()).toEqual([1, 1]);
    cluster.you.delete('nodes', '', 'node-1');
    settle();
    expect(countObjects()).toEqual([0, 0]);
  });

  it('explains an invalid label', () => {
    setGpus('many');
    expect(countObjects()).toEqual([0, 0]);
    expect(listEvents('InvalidGPUCount')[0]).toContain('"many"');
  });

  it('leaves hand-written objects alone', () => {
    setGpus(null);
    cluster.you.create('deviceclasses', { ...deviceClass, metadata: { name: 'gpu.example.com' } });
    cluster.you.create('resourceslices', {
      ...buildSlice('node-1', 1, 1),
      metadata: { name: 'node-1-gpu.example.com' },
    });
    settle();
    expect(countObjects()).toEqual([1, 1]);
  });
});

/** Runs several rounds in less time than the scheduler's shortest backoff. */
function settle(): void {
  expect(cluster.advance(0.08, 10)).toEqual([]);
}

function setGpus(value: string | null): void {
  const patch = { metadata: { labels: { [gpuLabel]: value } } };
  cluster.you.patch('nodes', '', 'node-1', { type: 'merge', patch });
  settle();
}

function createClaim(...args: Parameters<typeof buildClaim>): void {
  cluster.you.create('resourceclaims', buildClaim(...args));
  settle();
}

function createPod(...args: Parameters<typeof buildGpuPod>): void {
  cluster.you.create('pods', buildGpuPod(...args));
  settle();
}

function deletePod(name: string): void {
  cluster.you.delete('pods', 'default', name, { gracePeriodSeconds: 0 });
  settle();
}

/** Returns the Pod's node, or why it has none. */
function getState(name: string): string | undefined {
  const { spec, status } = cluster.you.get('pods', 'default', name);
  return spec?.nodeName ?? status?.conditions?.find(({ type }) => type === 'PodScheduled')?.message;
}

/** Returns each claim's first device. */
function listDevices(): (string | undefined)[] {
  return cluster.you
    .list('resourceclaims')
    .items.map(({ status }) => status?.allocation?.devices.results?.[0]?.device);
}

function listEvents(reason: string): (string | undefined)[] {
  return cluster.you
    .list('events')
    .items.filter((each) => each.reason === reason)
    .map(({ message }) => message);
}
