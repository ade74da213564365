import type { Container, DeviceId, Pod } from 'course/kit';
import { getClaimName } from '../../kubernetes/components/resource-claim/pod-claims.ts';
import { appliesTo } from '../../kubernetes/components/resource-claim/requests.ts';
import type { GoalCluster } from './goal-cluster.ts';

/** Lists the devices allocated to a container. Its variables prove nothing, because a spec can set them. */
export async function listContainerDevices(
  cluster: GoalCluster,
  pod: Pod,
  { resources }: Container,
): Promise<DeviceId[]> {
  const devices: DeviceId[] = [];
  for (const { name, request } of resources?.claims ?? []) {
    const claimName = getClaimName(pod, name);
    const claim = claimName ? await cluster.get('resourceclaims', claimName) : undefined;
    const results = claim?.status?.allocation?.devices.results ?? [];
    devices.push(
      ...results.filter((each) => !request || appliesTo({ requests: [request] }, each.request)),
    );
  }
  return devices;
}
