import { type Device, type DeviceId, keyOf, type Node, type ResourceSlice } from 'course/kit';
import type { ClusterParts } from '../../../parts.ts';

/** A device, with the slice that lists it. */
export interface PooledDevice {
  readonly id: DeviceId;
  readonly device: Device;
  readonly slice: ResourceSlice;
}

/** The current generation of one driver's pool. */
export interface Pool {
  /** `<driver>/<pool>`. */
  readonly name: string;
  readonly devices: readonly PooledDevice[];
  /** False while the driver is still publishing its slices. */
  readonly isComplete: boolean;
  /** A device name that occurs twice, which makes the pool invalid. */
  readonly duplicate: string | undefined;
}

/**
 * Returns the pools that a node can reach.
 * Upstream: dynamic-resource-allocation structured/internal/incubating/pools_incubating.go.
 */
export function gatherPools(
  slices: readonly ResourceSlice[],
  node: Node,
  affinity: ClusterParts['scheduler/node-affinity'],
): Pool[] {
  const isReachable = ({ spec: { nodeName, nodeSelector, allNodes } }: ResourceSlice) =>
    nodeSelector
      ? affinity.matchNodeSelector(nodeSelector, node)
      : allNodes || nodeName === keyOf(node);
  const byPool = new Map<string, ResourceSlice[]>();
  for (const slice of slices.filter(isReachable)) {
    const name = `${slice.spec.driver}/${slice.spec.pool.name}`;
    byPool.set(name, [...(byPool.get(name) ?? []), slice]);
  }
  return [...byPool].map(([name, members]) => createPool(name, members));
}

function createPool(name: string, members: readonly ResourceSlice[]): Pool {
  const generationOf = ({ spec }: ResourceSlice) => spec.pool.generation ?? 0;
  const latest = Math.max(...members.map(generationOf));
  const slices = members.filter((slice) => generationOf(slice) === latest);
  const devices = slices.flatMap(listDevices);
  const names = devices.map(({ id }) => id.device).sort();
  return {
    name,
    devices,
    isComplete: slices.length === slices[0]!.spec.pool.resourceSliceCount,
    duplicate: names.find((each, index) => each === names[index + 1]),
  };
}

function listDevices(slice: ResourceSlice): PooledDevice[] {
  const { driver, pool, devices = [] } = slice.spec;
  return devices.map((device) => ({
    id: { driver, pool: pool.name, device: device.name },
    device,
    slice,
  }));
}

export function formatDeviceId({ driver, pool, device }: DeviceId): string {
  return `${driver}/${pool}/${device}`;
}
