import { beforeEach, expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

const parts = await loadReferences();
let cluster: TestCluster;

beforeEach(() => {
  cluster = new TestCluster(parts);
  cluster.you.create('pods', {
    metadata: { name: 'shop' },
    spec: {
      containers: [{ name: 'main', image: 'web' }],
      volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }],
    },
  });
  cluster.advance(3);
});

it('schedules a Pod once its claim is bound, and reports the reason until then', () => {
  expect(getSchedulingState()).toEqual([
    undefined,
    '0/1 nodes are available: persistentvolumeclaim "data" not found.',
  ]);
  createClaim();
  expect(getSchedulingState()).toEqual([
    undefined,
    '0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims.',
  ]);
  createLocalVolume('node-1');
  expect(getSchedulingState()[0]).toBe('node-1');
  const events = cluster.you
    .list('events')
    .items.filter(({ reason }) => reason === 'FailedScheduling');
  expect(events.map(({ count }) => count)).toEqual([1, 1]);
});

it("doesn't schedule a Pod on a node that can't access its volume", () => {
  createClaim();
  createLocalVolume('node-2');
  expect(getSchedulingState()).toEqual([
    undefined,
    '0/1 nodes are available: 1 node(s) had volume node affinity conflict. no new claims to deallocate, preemption: 0/1 nodes are available: 1 Preemption is not helpful for scheduling.',
  ]);
});

it("doesn't wait for a claim with WaitForFirstConsumer", () => {
  cluster.you.create('storageclasses', {
    metadata: { name: 'manual' },
    provisioner: 'kubernetes.io/no-provisioner',
    volumeBindingMode: 'WaitForFirstConsumer',
  });
  createClaim();
  expect(getSchedulingState()[0]).toBe('node-1');
});

const accessModes = ['ReadWriteOnce'];

function createClaim(): void {
  const resources = { requests: { storage: '1Gi' } };
  const spec = { accessModes, resources, storageClassName: 'manual' };
  cluster.you.create('persistentvolumeclaims', { metadata: { name: 'data' }, spec });
  cluster.advance(3);
}

/** Creates a volume that only this node can access. */
function createLocalVolume(node: string): void {
  const requirement = { key: 'kubernetes.io/hostname', operator: 'In', values: [node] };
  cluster.you.create('persistentvolumes', {
    metadata: { name: 'disk' },
    spec: {
      accessModes,
      capacity: { storage: '1Gi' },
      storageClassName: 'manual',
      local: { path: '/disk' },
      nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [requirement] }] } },
    },
  });
  cluster.advance(5);
}

/** Returns the Pod's node name and the message of its PodScheduled condition. */
function getSchedulingState(): (string | undefined)[] {
  const { spec, status } = cluster.you.get('pods', 'default', 'shop');
  const condition = status?.conditions?.find(({ type }) => type === 'PodScheduled');
  return [spec?.nodeName, condition?.message];
}
