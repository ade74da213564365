import { expect, it } from 'vitest';
import type { Node } from '../../kubernetes.ts';
import { reconciled } from './owned-labels.ts';

const attach = 'volumes.kubernetes.io/controller-managed-attach-detach';
const node = (labels: Record<string, string>, annotations?: Record<string, string>) => ({
  metadata: { name: 'n1', labels, ...(annotations && { annotations }) },
});
const labelsAfter = (existing: Node, desired: Node) =>
  reconciled(existing, desired)?.metadata?.labels;

it('updates the kubelet’s labels and keeps the others', () => {
  const existing = node({
    'kubernetes.io/os': 'windows',
    team: 'a',
    'kubernetes.io/arch': 'arm',
  });
  expect(labelsAfter(existing, node({ 'kubernetes.io/os': 'linux' }))).toEqual({
    'kubernetes.io/os': 'linux',
    team: 'a',
    'kubernetes.io/arch': 'arm',
  });
  expect(labelsAfter(node({}), node({ 'kubernetes.io/hostname': 'n1' }))).toEqual({
    'kubernetes.io/hostname': 'n1',
  });
});

it('owns the hostname, os, arch, instance type, region and zone labels', () => {
  const names = [
    ...['hostname', 'os', 'arch'].map((name) => `kubernetes.io/${name}`),
    'node.kubernetes.io/instance-type',
    'topology.kubernetes.io/region',
    'topology.kubernetes.io/zone',
  ];
  const all = (value: string) => Object.fromEntries(names.map((name) => [name, value]));
  expect(labelsAfter(node(all('old')), node(all('new')))).toEqual(all('new'));
  expect(labelsAfter({}, node(all('new')))).toEqual(all('new'));
});

it('doesn’t copy labels that the kubelet doesn’t own', () => {
  const desired = node({ 'topology.kubernetes.io/zone': 'z1', team: 'b', new: 'x' });
  expect(labelsAfter(node({ team: 'a' }), desired)).toEqual({
    team: 'a',
    'topology.kubernetes.io/zone': 'z1',
  });
  expect(reconciled(node({ team: 'a' }), node({ team: 'b' })), 'Other labels').toBeUndefined();
});

it('removes an owned label whose desired value is an empty string', () => {
  const desired = node({ 'topology.kubernetes.io/zone': '' });
  const after = labelsAfter(node({ 'topology.kubernetes.io/zone': 'z1', team: 'a' }), desired);
  expect(after).toEqual({ team: 'a' });
  expect(reconciled(node({ team: 'a' }), desired), 'Nothing to remove').toBeUndefined();
});

it('sets or removes the attach-detach annotation and keeps the others', () => {
  const annotationsAfter = (before?: Record<string, string>, desired?: Record<string, string>) =>
    reconciled(node({}, before), node({}, desired))?.metadata?.annotations;
  expect(annotationsAfter({ note: 'x' }, { [attach]: 'true', other: 'y' })).toEqual({
    note: 'x',
    [attach]: 'true',
  });
  expect(annotationsAfter({ note: 'x', [attach]: 'true' })).toEqual({ note: 'x' });
  expect(annotationsAfter({ [attach]: 'true' }, { [attach]: '' }) ?? {}).toEqual({});
  expect(annotationsAfter({ note: 'x' }, { other: 'y' })).toBeUndefined();
  expect(annotationsAfter({ [attach]: 'true' }, { [attach]: 'true' })).toBeUndefined();
});

it('keeps taints and all other fields', () => {
  const status = { phase: 'Running' };
  const spec = { taints: [{ key: 'old', effect: 'NoExecute' }], unschedulable: true };
  const existing = { ...node({ 'kubernetes.io/os': 'x' }), spec, status };
  const desired = {
    ...node({ 'kubernetes.io/os': 'linux' }),
    spec: { taints: [{ key: 'new', effect: 'NoSchedule' }] },
  };
  expect(reconciled(existing, desired)).toMatchObject({
    metadata: { name: 'n1', labels: { 'kubernetes.io/os': 'linux' } },
    spec,
    status,
  });
  const upToDate = { ...existing, ...node({ 'kubernetes.io/os': 'linux' }) };
  expect(reconciled(upToDate, desired), 'Only the taints differ').toBeUndefined();
});

it('accepts Nodes without metadata and doesn’t mutate its arguments', () => {
  expect(reconciled({}, {}), 'Two empty Nodes').toBeUndefined();
  const desired = node({ 'kubernetes.io/os': 'linux' }, { [attach]: 'true' });
  expect(reconciled<Node>({}, desired)?.metadata).toMatchObject({
    labels: { 'kubernetes.io/os': 'linux' },
    annotations: { [attach]: 'true' },
  });
  const existing = node({ 'kubernetes.io/os': 'x' }, {});
  const before = structuredClone([existing, desired]);
  reconciled(existing, desired);
  expect([existing, desired]).toEqual(before);
  for (const empty of [{}, { metadata: { name: 'n1' } }])
    expect(reconciled(existing, empty), 'No owned labels').toBeUndefined();
});
