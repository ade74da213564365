import type { Container, DeviceId, Pod } from 'course/kit';
import { t } from '../../../text/messages.ts';
import { getClaimName } from '../../kubernetes/components/resource-claim/pod-claims.ts';
import { appliesTo } from '../../kubernetes/components/resource-claim/requests.ts';
import type { GoalCluster } from './goal-cluster.ts';
import { suggestRestart } from './suggest-restart.ts';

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

/** Checks that the ResourceSlice with the goal's name still lists GPUs with this much memory. */
export async function checkGpuSlice(
  cluster: GoalCluster,
  memories: readonly string[],
): Promise<string | undefined> {
  const { devices = [] } = (await cluster.get('resourceslices', cluster.namespace))?.spec ?? {};
  return devices.map(({ capacity }) => capacity?.memory?.value).join() === memories.join()
    ? undefined
    : suggestRestart(cluster, t('The ResourceSlice no longer matches the hardware.'));
}
