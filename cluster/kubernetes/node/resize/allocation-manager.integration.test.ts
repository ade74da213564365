import type { Container, Pod, ResourceQuota, ResourceRequirements } from 'course/kit';
import { beforeEach, expect, it } from 'vitest';
import { pods, SingleNodeCluster } from '../../testing/single-node-cluster.ts';

const quotas = '/api/v1/namespaces/default/resourcequotas';
const resizePolicy = [{ resourceName: 'memory', restartPolicy: 'RestartContainer' }];
/** Leaves the choice of node to the scheduler. */
const unbound = { nodeName: '' };

let node: SingleNodeCluster;
beforeEach(() => {
  node = new SingleNodeCluster();
});

const size = (cpu: string, memory = '64Mi') => ({
  requests: { cpu, memory },
  limits: { cpu, memory },
});
const machine = () => node.backend.machines['node-1']!;
const getPod = (name: string) => node.get<Pod>(`${pods}/${name}`);
const toPatch = (resources: ResourceRequirements) => ({
  spec: { containers: [{ name: 'app', resources }] },
});

async function resize(name: string, resources: ResourceRequirements): Promise<void> {
  const pod = await getPod(name);
  pod.spec!.containers[0]!.resources = resources;
  await node.send('PUT', `${pods}/${name}/resize`, pod);
}

async function conditions(name: string) {
  return (await getPod(name)).status!.conditions!.filter(({ type }) => type.includes('Resize'));
}

it('resizes a container in place, and updates its downward API volume', async () => {
  const items = [
    { path: 'cpu', resourceFieldRef: { containerName: 'app', resource: 'limits.cpu' } },
  ];
  const volumeMounts = [{ name: 'info', mountPath: '/info' }];
  await node.run(
    'web',
    { resources: size('1'), resizePolicy, volumeMounts },
    { ...unbound, volumes: [{ name: 'info', downwardAPI: { items } }] },
  );
  const before = await node.status('web');
  await resize('web', size('2'));
  expect(await node.status('web')).toEqual({
    ...before,
    resources: size('2'),
    allocatedResources: size('2').requests,
  });
  expect(await conditions('web')).toEqual([]);
  expect(await getPod('web')).toMatchObject({
    metadata: { generation: 2 },
    status: { observedGeneration: 2 },
  });
  expect(await node.events('web')).toContainEqual(
    expect.stringMatching(/^ResizeCompleted.*"cpu":"2"/),
  );
  expect(machine().commandsOfType('refresh-files').at(-1)!.files[0]).toMatchObject({ text: '2' });
});

it('restarts a container whose policy asks for it, with no crash loop backoff', async () => {
  await node.run('web', { resources: size('1'), resizePolicy });
  for (const memory of ['3Gi', '2Gi', '3Gi']) await resize('web', size('1', memory));
  expect(await node.status('web')).toMatchObject({
    restartCount: 3,
    ready: true,
    resources: size('1', '3Gi'),
  });
  expect(await node.events('web')).toContain('Killing: Container app resize requires restart');
  expect((await node.events('web')).join()).not.toContain('BackOff');
});

it('reports the generation that the scheduler observed on a Pod that is too large', async () => {
  await node.run('web', { resources: size('900') }, { nodeName: undefined });
  await resize('web', size('800'));
  expect((await getPod('web')).status).toMatchObject({
    observedGeneration: 2,
    conditions: [{ type: 'PodScheduled', status: 'False', observedGeneration: 2 }],
  });
});

it.each([
  [0, size('2')],
  [1, size('1', '1Gi')],
])('resizes a sidecar with %i restarts', async (restartCount, resources) => {
  const sidecar: Container = { name: 'proxy', image: 'web', restartPolicy: 'Always', resizePolicy };
  await node.run('web', {}, { initContainers: [{ ...sidecar, resources: size('1') }] });
  await node.send('PATCH', `${pods}/web/resize`, {
    spec: { initContainers: [{ ...sidecar, resources }] },
  });
  expect((await getPod('web')).status).toMatchObject({
    initContainerStatuses: [{ restartCount, resources }],
    containerStatuses: [{ restartCount: 0 }],
  });
});

it.each([true, false])(
  'keeps the old size when a resize is infeasible, also after a restart (reboot: %s)',
  async (rebooted) => {
    await node.run('web', { resources: size('1') });
    await resize('web', size('2'));
    await resize('web', size('1000'));
    await node.restart({ rebooted });
    const message = "Node didn't have enough capacity: cpu, requested: 1000000, capacity: 4000";
    expect(await conditions('web')).toMatchObject([
      { type: 'PodResizePending', reason: 'Infeasible', message, observedGeneration: 3 },
    ]);
    expect(await node.status('web')).toMatchObject({
      ready: true,
      restartCount: Number(rebooted),
      resources: size('2'),
    });
    await node.run('other', { resources: size('2') }, unbound);
    expect((await node.status('other')).ready).toBe(true);
    await resize('web', size('2'));
    expect(await conditions('web')).toEqual([]);
  },
);

it('defers resizes until there is room, and serves the one that has waited longest', async () => {
  await node.run('large', { resources: size('2') });
  for (const name of ['a', 'b']) await node.run(name, { resources: size('1') });
  for (const name of ['b', 'a']) await resize(name, size('2'));
  expect(await conditions('b')).toMatchObject([{ reason: 'Deferred' }]);
  await resize('large', size('1'));
  expect((await node.status('b')).resources).toEqual(size('2'));
  expect(await conditions('a')).toMatchObject([{ reason: 'Deferred' }]);
  await node.send('DELETE', `${pods}/large`, {});
  expect((await node.status('a')).resources).toEqual(size('2'));
});

it("doesn't schedule a Pod into the room that a deferred resize is waiting for", async () => {
  for (const name of ['a', 'b']) await node.run(name, { resources: size('1') });
  await resize('a', size('4'));
  await node.run('new', { resources: size('1') }, unbound);
  expect((await getPod('new')).spec!.nodeName).toBeUndefined();
});

it('schedules a pending Pod once a downsize has taken effect, and not before', async () => {
  await node.run('large', { resources: size('4', '1Gi') });
  await node.run('new', { resources: size('1') }, unbound);
  machine().isStalled = true;
  await resize('large', size('1'));
  const [command] = machine().commandsOfType('resize-container');
  await node.backend.exchange([], 'all', {
    'node-1': [{ ...command!, type: 'resized', error: 'in use' }],
  });
  expect(await conditions('large')).toMatchObject([
    { type: 'PodResizeInProgress', reason: 'Error', message: 'in use' },
  ]);
  expect(await node.status('large')).toMatchObject({
    resources: size('4', '1Gi'),
    allocatedResources: size('1').requests,
  });
  expect((await getPod('new')).spec!.nodeName).toBeUndefined();
  machine().isStalled = false;
  await node.backend.advance(12);
  expect((await node.status('new')).ready).toBe(true);
});

it('schedules a pending Pod that is resized to fit', async () => {
  await node.run('web', { resources: size('5') }, unbound);
  await resize('web', size('1'));
  expect((await node.status('web')).ready).toBe(true);
});

it('leaves the containers that an older version started alone', async () => {
  await node.run('web', { resources: size('1'), resizePolicy });
  const before = await getPod('web');
  const state = JSON.parse(node.runtimeStates['node-1']!);
  delete state.rooms[0].runs[0].resources;
  node.runtimeStates['node-1'] = JSON.stringify(state);
  await node.restart({ rebooted: false });
  expect(await getPod('web')).toEqual(before);
});

it('charges a resize to the quota', async () => {
  await node.send('POST', quotas, { metadata: { name: 'team' }, spec: { hard: { cpu: '2' } } });
  await node.run('web', { resources: size('1') });
  const { text } = await node.backend.send('PATCH', `${pods}/web/resize`, {
    body: toPatch(size('3')),
  });
  expect(text).toContain('exceeded quota: team, requested: cpu=2, used: cpu=1, limited: cpu=2');
  await resize('web', size('2'));
  expect((await node.get<ResourceQuota>(`${quotas}/team`)).status!.used).toEqual({ cpu: '2' });
});
