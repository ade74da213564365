import { beforeEach, expect, it } from 'vitest';
import type { ClusterClient } from '../../client/cluster-client.ts';
import { loadReferences } from '../../client/load-references.ts';
import { simulateCluster } from '../../client/simulate-cluster.ts';
import type { SimulatedBackend } from '../../client/simulated-backend.ts';
import { FakeMachine } from '../node/runtime/fake-machine.ts';
import type { Dial } from './exchange.ts';

const namespace = '/api/v1/namespaces/default';
let cluster: ClusterClient<SimulatedBackend<FakeMachine>>;

beforeEach(async () => {
  cluster = simulateCluster(await loadReferences(), FakeMachine);
  await cluster.request('POST', `${namespace}/pods`, {
    metadata: { name: 'web', labels: { app: 'web' } },
    spec: { nodeName: 'node-2', containers: [{ name: 'web', image: 'web' }] },
  });
  await cluster.backend.advance(5);
});

it('restarts a crashed container while etcd has no quorum, and reports it afterward', async () => {
  const { backend } = cluster;
  const machine = backend.machines['node-2']!;
  for (const member of [1, 2])
    await backend.callCore({ deed: { do: 'stop-member', member } }, 'done');
  await backend.exchange([], [], { 'node-2': [machine.crash(machine.running[0]!)] });
  await backend.advance(5);
  expect(machine.running).toHaveLength(1);
  for (const member of [1, 2])
    await backend.callCore({ deed: { do: 'start-member', member } }, 'done');
  await backend.advance(5);
  const { status } = await cluster.get(`${namespace}/pods/web`);
  expect(status.containerStatuses).toMatchObject([{ restartCount: 1, ready: true }]);
  expect(backend.failures).toEqual([]);
});

it('drops external traffic on a node without a Pod if externalTrafficPolicy is Local', async () => {
  const ports = [{ port: 80, nodePort: 30080 }];
  await cluster.request('POST', `${namespace}/services`, {
    metadata: { name: 'web' },
    spec: { type: 'LoadBalancer', externalTrafficPolicy: 'Local', selector: { app: 'web' }, ports },
  });
  await cluster.backend.advance(5);
  const dial = async (request: Dial) =>
    (await cluster.backend.callCore({ dial: request }, 'dial')).dial;
  const pod = { address: (await cluster.get(`${namespace}/pods/web`)).status.podIP, port: 80 };
  const { ip } = (await cluster.get(`${namespace}/services/web`)).status.loadBalancer.ingress[0];
  expect(await dial({ address: '127.168.0.1', port: 30080 })).toBe('dropped');
  expect(await dial({ address: '127.168.0.2', port: 30080 })).toEqual(pod);
  expect(await dial({ address: ip, port: 80 })).toEqual(pod);
  const fromPod = { node: 'node-1', source: '127.244.1.9', port: 30080 };
  expect(await dial({ ...fromPod, address: '127.168.0.1' })).toEqual(pod);
  expect(await dial({ ...fromPod, address: '127.168.0.2' })).toEqual(pod);
});
