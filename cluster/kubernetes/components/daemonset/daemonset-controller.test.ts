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
  addNode('node-2', { disk: 'fast' });
  test.pass(3);
});

/** Nobody runs this node, so its Pods stay as the scheduler leaves them. */
function addNode(name: string, labels: Record<string, string> = {}): void {
  const node = test.you.create('nodes', { metadata: { name, labels } });
  const allocatable = { cpu: '1', memory: '1Gi', pods: '10' };
  test.you.updateStatus('nodes', { ...node, status: { allocatable } });
}

function start(pod: object = {}): void {
  const labels = { app: 'agent' };
  const spec = { containers: [{ name: 'a', image: 'busybox' }], ...pod };
  const template = { metadata: { labels }, spec };
  const all = { selector: { matchLabels: labels }, template };
  test.you.create('daemonsets', { metadata: { name: 'agent' }, spec: all });
  test.pass(5);
}

const nodes = () => test.pods.map(({ spec }) => spec?.nodeName).sort();
const status = () => test.you.get('daemonsets', 'default', 'agent').status;

it('a DaemonSet has one Pod on each node, also on those that come later', () => {
  start();
  expect(nodes()).toEqual(['node-1', 'node-2']);
  expect(status()).toMatchObject({ desiredNumberScheduled: 2, numberReady: 1 });
  addNode('node-3');
  test.pass(5);
  expect(nodes()).toEqual(['node-1', 'node-2', 'node-3']);
});

it('it keeps away from nodes that are not chosen', () => {
  start({ nodeSelector: { disk: 'fast' } });
  expect(nodes()).toEqual(['node-2']);
});

it('it keeps away from nodes with a taint', () => {
  const taints = [{ key: 'gpu', effect: 'NoSchedule' }];
  test.you.patch('nodes', '', 'node-2', { type: 'merge', patch: { spec: { taints } } });
  start();
  expect(nodes()).toEqual(['node-1']);
});

it('a Pod that is already there stays when its node gets a NoSchedule taint, and goes with NoExecute', () => {
  start();
  const taint = (effect: string) => {
    const patch = { spec: { taints: [{ key: 'gpu', effect }] } };
    test.you.patch('nodes', '', 'node-1', { type: 'merge', patch });
    test.pass(40);
  };
  taint('NoSchedule');
  expect(nodes()).toEqual(['node-1', 'node-2']);
  expect(status()).toMatchObject({ desiredNumberScheduled: 1, numberMisscheduled: 1 });
  taint('NoExecute');
  expect(nodes()).toEqual(['node-2']);
});

it('the Pods of a node that is gone are deleted', () => {
  start();
  test.you.delete('nodes', '', 'node-2');
  test.pass(5);
  const left = test.pods.filter(({ metadata }) => !metadata.deletionTimestamp);
  expect(left.map(({ spec }) => spec?.nodeName)).toEqual(['node-1']);
});

it('a failed Pod is replaced at once, and the next ones on this node more and more slowly', () => {
  start({ nodeSelector: { disk: 'fast' } });
  const fail = () => {
    const [pod] = test.pods;
    test.you.updateStatus('pods', { ...pod!, status: { phase: 'Failed' } });
    return pod!.metadata.name;
  };
  const secondsUntilNew = (old: string) => {
    let seconds = 0;
    while (test.pods.length === 0 || test.pods.some(({ metadata }) => metadata.name === old)) {
      test.pass(1);
      seconds += 1;
    }
    return seconds;
  };
  const waits = [1, 2, 3, 4, 5, 6].map(() => secondsUntilNew(fail()));
  expect(waits[0]).toBeLessThan(4);
  expect(waits[5]).toBeGreaterThan(12);
});

it('a new template reaches its Pods', () => {
  start({ nodeSelector: { 'kubernetes.io/hostname': 'node-1' } });
  const containers = [{ name: 'a', image: 'busybox:2' }];
  const patch = { spec: { template: { spec: { containers } } } };
  test.you.patch('daemonsets', 'default', 'agent', { type: 'strategic', patch });
  test.pass(60);
  expect(test.pods.map(({ spec }) => spec?.containers[0]?.image)).toEqual(['busybox:2']);
  expect(status()).toMatchObject({ updatedNumberScheduled: 1, numberAvailable: 1 });
});

it('if the apiserver refuses the new Pods, an update takes away only the first old one', () => {
  start();
  const [other] = test.pods.filter(({ spec }) => spec?.nodeName === 'node-2');
  const lastTransitionTime = other!.metadata.creationTimestamp!;
  const conditions = [{ type: 'Ready', status: 'True', lastTransitionTime }];
  test.you.updateStatus('pods', { ...other!, status: { phase: 'Running', conditions } });
  const patch = { spec: { template: { spec: { priorityClassName: 'missing' } } } };
  test.you.patch('daemonsets', 'default', 'agent', { type: 'merge', patch });
  test.pass(20);
  const left = test.pods.filter(({ metadata }) => !metadata.deletionTimestamp);
  expect(left.map(({ spec }) => spec?.nodeName)).toEqual(['node-2']);
});

it('kubectl finds the present template among those that are remembered, byte by byte', () => {
  start();
  const [revision] = test.you.list('controllerrevisions').items;
  const { template } = test.you.get('daemonsets', 'default', 'agent').spec!;
  expect(revision?.data).toEqual({
    spec: { template: { ...template, $patch: 'replace', metadata: expect.anything() } },
  });
  expect(JSON.stringify(revision?.data)).toMatch(
    /^{"spec":{"template":{"\$patch":"replace","metadata":{"creationTimestamp":null,"labels":{"app":"agent"}},"spec":{"containers":\[{"image":"busybox",/,
  );
});

it('says why it has no Pods', () => {
  test.you.create('resourcequotas', { metadata: { name: 'none' }, spec: { hard: { pods: '0' } } });
  test.pass(5);
  start();
  const [event] = test.you
    .list('events')
    .items.filter(({ involvedObject }) => involvedObject.kind === 'DaemonSet');
  expect(event).toMatchObject({ type: 'Warning', reason: 'FailedCreate' });
  expect(event?.message).toMatch(/^Error creating: pods "agent-\w+" is forbidden: exceeded quota/);
});

it('a recreated DaemonSet adopts the revisions and Pods that were orphaned', () => {
  start();
  const names = () => test.pods.map(({ metadata }) => metadata.name).sort();
  const before = names();
  test.you.delete('daemonsets', 'default', 'agent', { propagationPolicy: 'Orphan' });
  test.pass(5);
  start();
  expect(status()).toMatchObject({ currentNumberScheduled: 2, updatedNumberScheduled: 2 });
  expect(names()).toEqual(before);
});
