import type { Pod, ResourceQuota } from 'course/kit';
import { expect, it } from 'vitest';
import { pods, SingleNodeCluster } from '../testing/single-node-cluster.ts';

const resources = { requests: { cpu: '3' }, limits: { memory: '200Mi' } };
const containers = ['app', 'proxy'].map((name) => ({
  name,
  image: 'web',
  resources: { requests: { cpu: '1' } },
}));

it("schedules, admits and preempts by the Pod-level request, in place of the containers'", async () => {
  const node = new SingleNodeCluster();
  const getStatus = async (name: string) => (await node.get<Pod>(`${pods}/${name}`)).status;
  await node.run('first', {}, { nodeName: '', resources, containers });
  await node.run('second', {}, { nodeName: '', resources });
  await node.run('bound', {}, { resources });
  expect(await getStatus('first')).toMatchObject({ phase: 'Running' });
  expect((await node.events('second')).join()).toContain('Insufficient cpu');
  expect(await getStatus('bound')).toMatchObject({ reason: 'OutOfcpu' });
  await node.run(
    'urgent',
    {},
    { nodeName: '', resources, priorityClassName: 'system-node-critical' },
  );
  expect(await getStatus('urgent')).toMatchObject({ phase: 'Running' });
  expect((await node.events('first')).join()).toContain('Preempted');
});

it('passes Pod-level resources to the quota, the sandbox and the downward API', async () => {
  const node = new SingleNodeCluster();
  const quotas = '/api/v1/namespaces/default/resourcequotas';
  await node.send('POST', quotas, {
    metadata: { name: 'team' },
    spec: { hard: { cpu: '4', 'limits.memory': '1Gi' } },
  });
  const resourceFieldRef = { resource: 'limits.memory', divisor: '1Mi' };
  await node.run(
    'web',
    { env: [{ name: 'LIMIT', valueFrom: { resourceFieldRef } }] },
    { resources },
  );
  const { status } = await node.get<ResourceQuota>(`${quotas}/team`);
  expect(status!.used).toEqual({ cpu: '3', 'limits.memory': '200Mi' });
  const machine = node.backend.machines['node-1']!;
  expect(machine.commandsOfType('run-sandbox')).toMatchObject([{ memoryLimit: 200 * 2 ** 20 }]);
  expect(machine.commandsOfType('start-container')[0]!.container.env).toContainEqual({
    name: 'LIMIT',
    value: '200',
  });
});
