// Builders for tests of Dynamic Resource Allocation.
import type {
  DeviceClaim,
  DeviceRequest,
  ExactDeviceRequest,
  Pod,
  PodSpec,
  ResourceClaimObject,
} from 'course/kit';
import { driver } from '../components/gpu-driver/objects.ts';

export const sameNumaNode = { matchAttribute: `${driver}/numaNode` };

/** Requests one simulated GPU, unless `fields` says otherwise. */
export function request(name: string, fields: Partial<ExactDeviceRequest> = {}): DeviceRequest {
  return { name, exactly: { deviceClassName: driver, ...fields } };
}

/** Selects GPUs by an attribute, as in `index == 0`. */
export function where(condition: string): Pick<ExactDeviceRequest, 'selectors'> {
  return { selectors: [{ cel: { expression: `device.attributes['${driver}'].${condition}` } }] };
}

export function buildClaim(
  name: string,
  devices: DeviceClaim = { requests: [request('gpu')] },
): ResourceClaimObject {
  return { metadata: { namespace: 'default', name }, spec: { devices } };
}

/** Builds a Pod that uses the named claim, or else the template `gpu`. */
export function buildGpuPod(name: string, claim?: string, spec: Partial<PodSpec> = {}): Pod {
  const source = claim ? { resourceClaimName: claim } : { resourceClaimTemplateName: 'gpu' };
  const containers = [{ name: 'main', image: 'web:1', resources: { claims: [{ name: 'gpu' }] } }];
  return {
    metadata: { name },
    spec: { containers, resourceClaims: [{ name: 'gpu', ...source }], ...spec },
  };
}
