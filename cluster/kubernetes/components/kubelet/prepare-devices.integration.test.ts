import { beforeEach, expect, it } from 'vitest';
import type { ClusterClient, Json } from '../../../client/cluster-client.ts';
import { loadReferences } from '../../../client/load-references.ts';
import { simulateCluster } from '../../../client/simulate-cluster.ts';
import type { SimulatedBackend } from '../../../client/simulated-backend.ts';
import { FakeMachine } from '../../node/runtime/fake-machine.ts';
import { buildClaim, buildGpuPod, request } from '../../testing/devices.ts';
import { buildSlice, driver } from '../gpu-driver/objects.ts';

const core = '/api/v1/namespaces/default';
const group = '/apis/resource.k8s.io/v1';
let client: ClusterClient<SimulatedBackend<FakeMachine>>;

beforeEach(async () => {
  client = simulateCluster(await loadReferences(), FakeMachine);
  await client.eventually(async () => (await client.get('/api/v1/nodes')).items.length, 2);
  const metadata = { name: driver };
  await client.request('POST', `${group}/deviceclasses`, { metadata, spec: {} });
  await client.request('POST', `${group}/resourceslices`, {
    ...buildSlice('node-1', 3, 1),
    metadata,
  });
  const config = [
    { requests: ['b'], opaque: { driver, parameters: { sharing: { strategy: 'TimeSlicing' } } } },
  ];
  const claim = buildClaim('pair', { requests: [request('a'), request('b')], config });
  await client.request('POST', `${group}/namespaces/default/resourceclaims`, claim);
});

/** Returns the GPU variables of each container that has started. */
function listVariables(): string[][] {
  return client.backend.machines['node-1']!.commandsOfType('start-container').map(({ container }) =>
    container
      .env!.filter(({ name }) => name.startsWith('GPU'))
      .map(({ name, value }) => `${name}=${value}`),
  );
}

it('gives each container only the devices that it names', async () => {
  const containers = [[], [{ name: 'gpu', request: 'a' }], [{ name: 'gpu' }]].map(
    (claims, index) => ({ name: `c${index}`, image: 'web', resources: { claims } }),
  );
  await client.request('POST', `${core}/pods`, buildGpuPod('job', 'pair', { containers }));
  await client.eventually(listVariables, [
    [],
    ['GPU_DEVICE_0=gpu-0'],
    ['GPU_DEVICE_0=gpu-0', 'GPU_DEVICE_1=gpu-1', 'GPU_DEVICE_1_SHARING_STRATEGY=TimeSlicing'],
  ]);
});

it("doesn't start a Pod until its claim is allocated", async () => {
  const containers = [{ name: 'main', image: 'web' }];
  await client.request(
    'POST',
    `${core}/pods`,
    buildGpuPod('early', 'pair', { containers, nodeName: 'node-1' }),
  );
  const isReported = async () =>
    (await client.get(`${core}/events`)).items.some(
      ({ reason }: Json) => reason === 'FailedPrepareDynamicResources',
    );
  await client.eventually(isReported, true);
  expect(listVariables()).toEqual([]);
  await client.request('POST', `${core}/pods`, buildGpuPod('scheduled', 'pair', { containers }));
  await client.eventually(listVariables, [[], []]);
});
