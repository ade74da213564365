import type { DeviceClaim, DeviceRequest, ResourceClaimObject } from 'course/kit';
import { buildSlice, deviceClass, driver } from '../../kubernetes/components/gpu-driver/objects.ts';
import type { DiagnosisCheck, DiagnosisCluster } from '../diagnosis-cluster.ts';
import { createPods, removePods, waitForPlacement } from '../placement.ts';

const groupUrl = '/apis/resource.k8s.io/v1';
const claimsUrl = `${groupUrl}/namespaces/default/resourceclaims`;

/** Checks device allocation with four GPUs on node-2, two on each NUMA node. */
export const deviceChecks: readonly DiagnosisCheck[] = [
  {
    name: 'A claim gets the GPU that it selects, and no other claim gets that GPU.',
    suspect: 'scheduler/device-allocation',
    async run(cluster) {
      const metadata = { name: driver };
      await cluster.request('POST', `${groupUrl}/deviceclasses`, { ...deviceClass, metadata });
      await cluster.request('POST', `${groupUrl}/resourceslices`, {
        ...buildSlice('node-2', 4, 1),
        metadata,
      });
      const requests = [requestGpus(1, `device.attributes['${driver}'].index == 1`)];
      await createClaimedPod(cluster, 'first', { requests });
      await cluster.eventually(() => readDevices(cluster, 'first'), ['gpu-1']);
      await createClaimedPod(cluster, 'second', { requests });
      await waitForPlacement(cluster, { first: 'node-2', second: 'none' });
    },
  },
  {
    name: 'A claim for two GPUs on one NUMA node gets the only such pair that is free.',
    suspect: 'scheduler/device-allocation',
    async run(cluster) {
      const constraints = [{ matchAttribute: `${driver}/numaNode` }];
      await createClaimedPod(cluster, 'pair', { requests: [requestGpus(2)], constraints });
      await cluster.eventually(() => readDevices(cluster, 'pair'), ['gpu-2', 'gpu-3']);
      await createClaimedPod(cluster, 'last', { requests: [requestGpus(1)] });
      await cluster.eventually(() => readDevices(cluster, 'last'), ['gpu-0']);
      await removePods(cluster);
    },
  },
];

function requestGpus(count: number, expression = 'true'): DeviceRequest {
  return {
    name: 'gpu',
    exactly: { deviceClassName: driver, count, selectors: [{ cel: { expression } }] },
  };
}

async function createClaimedPod(
  cluster: DiagnosisCluster,
  name: string,
  devices: DeviceClaim,
): Promise<void> {
  await cluster.request('POST', claimsUrl, { metadata: { name }, spec: { devices } });
  await createPods(cluster, {
    [name]: { resourceClaims: [{ name: 'gpu', resourceClaimName: name }] },
  });
}

async function readDevices(cluster: DiagnosisCluster, name: string): Promise<string[]> {
  const { status } = await cluster.get<ResourceClaimObject>(`${claimsUrl}/${name}`);
  return (status?.allocation?.devices.results ?? []).map(({ device }) => device);
}
