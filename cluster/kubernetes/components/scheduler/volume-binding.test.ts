import { beforeAll, beforeEach, expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import type { ClusterParts } from '../../parts.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

let parts: ClusterParts;
let test: TestCluster;

beforeAll(async () => {
  parts = await loadReferences();
});

beforeEach(() => {
  test = new TestCluster(parts);
  test.you.create('pods', {
    metadata: { name: 'shop' },
    spec: {
      containers: [{ name: 'main', image: 'web' }],
      volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }],
    },
  });
  test.pass(3);
});

it('a Pod gets its node when its claim has a volume, and people see why not before', () => {
  expect(tellPlace()).toEqual([
    undefined,
    '0/1 nodes are available: persistentvolumeclaim "data" not found.',
  ]);
  claim();
  expect(tellPlace()).toEqual([
    undefined,
    '0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims.',
  ]);
  offer('node-1');
  expect(tellPlace()[0]).toBe('node-1');
  const told = test.you.list('events').items.filter(({ reason }) => reason === 'FailedScheduling');
  expect(told.map(({ count }) => count)).toEqual([1, 1]);
});

it('a Pod goes only where its volume is', () => {
  claim();
  offer('node-2');
  expect(tellPlace()).toEqual([
    undefined,
    '0/1 nodes are available: 1 node(s) had volume node affinity conflict.',
  ]);
});

it('a claim that waits for its first consumer does not keep the Pod waiting', () => {
  test.you.create('storageclasses', {
    metadata: { name: 'manual' },
    provisioner: 'kubernetes.io/no-provisioner',
    volumeBindingMode: 'WaitForFirstConsumer',
  });
  claim();
  expect(tellPlace()[0]).toBe('node-1');
});

const accessModes = ['ReadWriteOnce'];

function claim(): void {
  const resources = { requests: { storage: '1Gi' } };
  const spec = { accessModes, resources, storageClassName: 'manual' };
  test.you.create('persistentvolumeclaims', { metadata: { name: 'data' }, spec });
  test.pass(3);
}

/** Creates a volume that is on this node only. */
function offer(node: string): void {
  const place = { key: 'kubernetes.io/hostname', operator: 'In', values: [node] };
  test.you.create('persistentvolumes', {
    metadata: { name: 'disk' },
    spec: {
      accessModes,
      capacity: { storage: '1Gi' },
      storageClassName: 'manual',
      local: { path: '/disk' },
      nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [place] }] } },
    },
  });
  test.pass(5);
}

/** Where the Pod is, and why it is nowhere. */
function tellPlace(): (string | undefined)[] {
  const { spec, status } = test.you.get('pods', 'default', 'shop');
  const why = status?.conditions?.find(({ type }) => type === 'PodScheduled');
  return [spec?.nodeName, why?.message];
}
