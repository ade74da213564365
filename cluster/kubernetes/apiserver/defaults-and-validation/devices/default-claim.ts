import type { ExactDeviceRequest, ResourceClaimObject } from 'course/kit';

type ClaimSpec = ResourceClaimObject['spec'];

/**
 * Makes each request ask for one device, unless it says otherwise.
 * Upstream: kubernetes pkg/apis/resource/v1/defaults.go.
 */
export function defaultClaimSpec(spec: Partial<ClaimSpec> = {}): ClaimSpec {
  const requests = spec.devices?.requests?.map((request) => ({
    ...request,
    ...(request.exactly && { exactly: defaultCount(request.exactly) }),
    ...(request.firstAvailable && { firstAvailable: request.firstAvailable.map(defaultCount) }),
  }));
  return { devices: { ...spec.devices, ...(requests && { requests }) } };
}

function defaultCount<T extends ExactDeviceRequest>(request: T): T {
  const allocationMode = request.allocationMode || 'ExactCount';
  if (allocationMode !== 'ExactCount') return request;
  return { ...request, allocationMode, count: request.count || 1 };
}
