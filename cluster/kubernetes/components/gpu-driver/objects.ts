// The objects that the driver publishes. Their names and attributes follow
// kubernetes-sigs/dra-example-driver, so that its demos run unchanged.
import {
  type Device,
  type DeviceClass,
  hex,
  type KubernetesObject,
  type ResourceSlice,
  sha256,
} from 'course/kit';

export const driver = 'gpu.example.com';

const managerLabel = 'app.kubernetes.io/managed-by';
const manager = 'course-gpu-driver';
const labels = { [managerLabel]: manager };

/** Tells the driver's objects apart from those that users write by hand. */
export function isManaged({ metadata }: KubernetesObject): boolean {
  return metadata?.labels?.[managerLabel] === manager;
}

export const deviceClass: DeviceClass = {
  metadata: { name: driver, labels },
  spec: { selectors: [{ cel: { expression: `device.driver == '${driver}'` } }] },
};

export function getSliceName(nodeName: string): string {
  return `${nodeName}-${driver}`;
}

export function buildSlice(nodeName: string, count: number, generation: number): ResourceSlice {
  const pool = { name: nodeName, generation, resourceSliceCount: 1 };
  const devices = Array.from({ length: count }, (_, index) => buildGpu(nodeName, index, count));
  return {
    metadata: { name: getSliceName(nodeName), labels },
    spec: { driver, nodeName, pool, devices },
  };
}

function buildGpu(nodeName: string, index: number, count: number): Device {
  const digits = hex(sha256(`${nodeName}/${index}`));
  return {
    name: `gpu-${index}`,
    attributes: {
      driverVersion: { version: '1.0.0' },
      index: { int: index },
      model: { string: 'LATEST-GPU-MODEL' },
      numaNode: { int: index < count / 2 ? 0 : 1 },
      uuid: { string: digits.replace(/^(.{8})(.{4})(.{4})(.{4})(.{12}).*$/, 'gpu-$1-$2-$3-$4-$5') },
    },
    capacity: { memory: { value: '80Gi' } },
  };
}
