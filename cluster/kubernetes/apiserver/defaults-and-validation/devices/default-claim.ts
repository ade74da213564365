import type { ExactDeviceRequest, ResourceClaimObject, Toleration } from 'course/kit';

type ClaimSpec = ResourceClaimObject['spec'];

/** The real apiserver drops `capacity`, but keeps `tolerations` even though they're alpha too. */
export type RequestWithAlphaFields = ExactDeviceRequest & {
  capacity?: unknown;
  tolerations?: Toleration[];
};

/**
 * Makes each request ask for one device, unless it says otherwise.
 * Upstream: kubernetes pkg/apis/resource/v1/defaults.go.
 */
export function defaultClaimSpec(spec: Partial<ClaimSpec> = {}): object {
  const requests = spec.devices?.requests?.map((request) => ({
    ...request,
    ...(request.exactly && { exactly: defaultRequest(request.exactly) }),
    ...(request.firstAvailable && { firstAvailable: request.firstAvailable.map(defaultRequest) }),
  }));
  return { devices: { ...spec.devices, ...(requests && { requests }) } };
}

function defaultRequest({ capacity: _, ...request }: RequestWithAlphaFields): ExactDeviceRequest {
  const allocationMode = request.allocationMode || 'ExactCount';
  const tolerations = request.tolerations?.map((each) => ({ operator: 'Equal', ...each }));
  return {
    ...request,
    allocationMode,
    ...(allocationMode === 'ExactCount' && { count: request.count || 1 }),
    ...(tolerations && { tolerations }),
  };
}
