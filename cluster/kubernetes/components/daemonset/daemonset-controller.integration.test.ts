import { beforeEach, expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

const parts = await loadReferences();
let cluster: TestCluster;
beforeEach(() => {
  cluster = new TestCluster(parts);
  addNode('node-2', { disk: 'fast' });
  cluster.advance(3);
});

/** Adds a node without a kubelet, so its Pods are scheduled but never start. */
function addNode(name: string, labels: Record<string, string> = {}): void {
  const node = cluster.you.create('nodes', { metadata: { name, labels } });
  const allocatable = { cpu: '1', memory: '1Gi', pods: '10' };
  cluster.you.updateStatus('nodes', { ...node, status: { allocatable } });
}

function createDaemonSet(pod: object = {}): void {
  const labels = { app: 'agent' };
  const spec = { containers: [{ name: 'a', image: 'busybox' }], ...pod };
  const template = { metadata: { labels }, spec };
  const daemonSetSpec = { selector: { matchLabels: labels }, template };
  cluster.you.create('daemonsets', { metadata: { name: 'agent' }, spec: daemonSetSpec });
  cluster.advance(5);
}

const podNodeNames = () => cluster.pods.map(({ spec }) => spec?.nodeName).sort();
const status = () => cluster.you.get('daemonsets', 'default', 'agent').status;

it('runs one Pod on each node, including nodes added later', () => {
  createDaemonSet();
  expect(podNodeNames()).toEqual(['node-1', 'node-2']);
  expect(status()).toMatchObject({ desiredNumberScheduled: 2, numberReady: 1 });
  addNode('node-3');
  cluster.advance(5);
  expect(podNodeNames()).toEqual(['node-1', 'node-2', 'node-3']);
});

it("skips nodes that don't match the node selector", () => {
  createDaemonSet({ nodeSelector: { disk: 'fast' } });
  expect(podNodeNames()).toEqual(['node-2']);
});

it('skips tainted nodes', () => {
  const taints = [{ key: 'gpu', effect: 'NoSchedule' }];
  cluster.you.patch('nodes', '', 'node-2', { type: 'merge', patch: { spec: { taints } } });
  createDaemonSet();
  expect(podNodeNames()).toEqual(['node-1']);
});

it('keeps an existing Pod on a NoSchedule taint and deletes it on NoExecute', () => {
  createDaemonSet();
  const taint = (effect: string) => {
    const patch = { spec: { taints: [{ key: 'gpu', effect }] } };
    cluster.you.patch('nodes', '', 'node-1', { type: 'merge', patch });
    cluster.advance(40);
  };
  taint('NoSchedule');
  expect(podNodeNames()).toEqual(['node-1', 'node-2']);
  expect(status()).toMatchObject({ desiredNumberScheduled: 1, numberMisscheduled: 1 });
  taint('NoExecute');
  expect(podNodeNames()).toEqual(['node-2']);
});

it('deletes the Pods of a deleted node', () => {
  createDaemonSet();
  cluster.you.delete('nodes', '', 'node-2');
  cluster.advance(5);
  const remaining = cluster.pods.filter(({ metadata }) => !metadata.deletionTimestamp);
  expect(remaining.map(({ spec }) => spec?.nodeName)).toEqual(['node-1']);
});

it('replaces a failed Pod immediately, then backs off on further failures on that node', () => {
  createDaemonSet({ nodeSelector: { disk: 'fast' } });
  const fail = () => {
    const [pod] = cluster.pods;
    cluster.you.updateStatus('pods', { ...pod!, status: { phase: 'Failed' } });
    return pod!.metadata.name;
  };
  const secondsUntilReplaced = (old: string) => {
    let seconds = 0;
    while (
      cluster.pods.length === 0 ||
      cluster.pods.some(({ metadata }) => metadata.name === old)
    ) {
      cluster.advance(1);
      seconds += 1;
    }
    return seconds;
  };
  const waits = [1, 2, 3, 4, 5, 6].map(() => secondsUntilReplaced(fail()));
  expect(waits[0]).toBeLessThan(4);
  expect(waits[5]).toBeGreaterThan(12);
});

it('rolls out a new template', () => {
  createDaemonSet({ nodeSelector: { 'kubernetes.io/hostname': 'node-1' } });
  const containers = [{ name: 'a', image: 'busybox:2' }];
  const patch = { spec: { template: { spec: { containers } } } };
  cluster.you.patch('daemonsets', 'default', 'agent', { type: 'strategic', patch });
  cluster.advance(60);
  expect(cluster.pods.map(({ spec }) => spec?.containers[0]?.image)).toEqual(['busybox:2']);
  expect(status()).toMatchObject({ updatedNumberScheduled: 1, numberAvailable: 1 });
});

it('removes only the first old Pod in an update if the new Pods are rejected', () => {
  createDaemonSet();
  const [other] = cluster.pods.filter(({ spec }) => spec?.nodeName === 'node-2');
  const lastTransitionTime = other!.metadata.creationTimestamp!;
  const conditions = [{ type: 'Ready', status: 'True', lastTransitionTime }];
  cluster.you.updateStatus('pods', { ...other!, status: { phase: 'Running', conditions } });
  const patch = { spec: { template: { spec: { priorityClassName: 'missing' } } } };
  cluster.you.patch('daemonsets', 'default', 'agent', { type: 'merge', patch });
  cluster.advance(20);
  const remaining = cluster.pods.filter(({ metadata }) => !metadata.deletionTimestamp);
  expect(remaining.map(({ spec }) => spec?.nodeName)).toEqual(['node-2']);
});

it('stores the template in a ControllerRevision with the exact bytes that kubectl compares', () => {
  createDaemonSet();
  const [revision] = cluster.you.list('controllerrevisions').items;
  const { template } = cluster.you.get('daemonsets', 'default', 'agent').spec!;
  expect(revision?.data).toEqual({
    spec: { template: { ...template, $patch: 'replace', metadata: expect.anything() } },
  });
  expect(JSON.stringify(revision?.data)).toMatch(
    /^{"spec":{"template":{"\$patch":"replace","metadata":{"labels":{"app":"agent"}},"spec":{"containers":\[{"image":"busybox",/,
  );
});

it('reuses a revision that was recorded before Kubernetes 1.34', () => {
  createDaemonSet();
  const { metadata, data } = cluster.you.list('controllerrevisions').items[0]!;
  const oldData = JSON.stringify(data).replace('"labels"', '"creationTimestamp":null,"labels"');
  cluster.you.delete('controllerrevisions', 'default', metadata.name);
  const old = cluster.you.create('controllerrevisions', {
    metadata: { ...metadata, resourceVersion: undefined },
    data: JSON.parse(oldData),
    revision: 1,
  });
  expect(old.data).toHaveProperty('spec.template.metadata.creationTimestamp', null);
  addNode('node-3');
  cluster.advance(5);
  expect(cluster.you.list('controllerrevisions').items).toEqual([old]);
  expect(podNodeNames()).toEqual(['node-1', 'node-2', 'node-3']);
});

it('records a FailedCreate Event when a Pod is rejected', () => {
  cluster.you.create('resourcequotas', {
    metadata: { name: 'none' },
    spec: { hard: { pods: '0' } },
  });
  cluster.advance(5);
  createDaemonSet();
  const [event] = cluster.you
    .list('events')
    .items.filter(({ involvedObject }) => involvedObject.kind === 'DaemonSet');
  expect(event).toMatchObject({ type: 'Warning', reason: 'FailedCreate' });
  expect(event?.message).toMatch(/^Error creating: pods "agent-\w+" is forbidden: exceeded quota/);
});

it('adopts orphaned revisions and Pods when the DaemonSet is recreated', () => {
  createDaemonSet();
  const names = () => cluster.pods.map(({ metadata }) => metadata.name).sort();
  const before = names();
  cluster.you.delete('daemonsets', 'default', 'agent', { propagationPolicy: 'Orphan' });
  cluster.advance(5);
  createDaemonSet();
  expect(status()).toMatchObject({ currentNumberScheduled: 2, updatedNumberScheduled: 2 });
  expect(names()).toEqual(before);
});
