// The types of Dynamic Resource Allocation (`resource.k8s.io/v1`), without their alpha fields.
import type { KubernetesObject, NodeSelector, ObjectMeta, Quantity } from './kubernetes.ts';

/** A list of devices that a driver publishes. */
export interface ResourceSlice extends KubernetesObject {
  spec: {
    /** Such as `gpu.example.com`. */
    driver: string;
    /** A pool can span several slices. Only those of its highest generation count. */
    pool: { name: string; generation: number; resourceSliceCount: number };
    /** Exactly one of `nodeName`, `nodeSelector` and `allNodes` says where the devices can be used. */
    nodeName?: string;
    nodeSelector?: NodeSelector;
    allNodes?: boolean;
    devices?: Device[];
  };
}

export interface Device {
  /** Unique only within its driver's pool. */
  name: string;
  /** A key without a `domain/` prefix belongs to the driver's domain. */
  attributes?: Record<string, DeviceAttribute>;
  capacity?: Record<string, { value: Quantity }>;
}

/** Exactly one field is set. */
export interface DeviceAttribute {
  int?: number;
  bool?: boolean;
  string?: string;
  version?: string;
}

/** Identifies a device in the cluster. */
export interface DeviceId {
  driver: string;
  pool: string;
  device: string;
}

/** A category of devices, such as all GPUs of one vendor. */
export interface DeviceClass extends KubernetesObject {
  spec: { selectors?: DeviceSelector[]; config?: DeviceConfiguration[] };
}

export interface DeviceSelector {
  cel: { expression: string };
}

/** Settings that only the driver understands. */
export interface DeviceConfiguration {
  opaque?: { driver: string; parameters: unknown };
}

/** The ResourceClaim kind. The kit's `ResourceClaim` is a container's reference to one. */
export interface ResourceClaimObject extends KubernetesObject {
  spec: { devices: DeviceClaim };
  status?: {
    allocation?: AllocationResult;
    /** The Pods that may use the devices. */
    reservedFor?: { apiGroup?: string; resource: string; name: string; uid: string }[];
  };
}

/** A template from which each Pod gets a ResourceClaim of its own. */
export interface ResourceClaimTemplate extends KubernetesObject {
  spec: { metadata?: ObjectMeta; spec: ResourceClaimObject['spec'] };
}

/** The devices that a ResourceClaim asks for. */
export interface DeviceClaim {
  requests?: DeviceRequest[];
  constraints?: DeviceConstraint[];
  config?: (DeviceConfiguration & { requests?: string[] })[];
}

/** Has either `exactly`, or alternatives in order of preference in `firstAvailable`. */
export interface DeviceRequest {
  name: string;
  exactly?: ExactDeviceRequest;
  firstAvailable?: (Omit<ExactDeviceRequest, 'adminAccess'> & { name: string })[];
}

export interface ExactDeviceRequest {
  deviceClassName: string;
  selectors?: DeviceSelector[];
  allocationMode?: 'ExactCount' | 'All';
  /** The apiserver defaults it to 1, unless the mode is `All`. */
  count?: number;
  /** Grants access to devices even if they're in use, such as for monitoring. */
  adminAccess?: boolean;
}

/** Requires devices to have the same value for an attribute. */
export interface DeviceConstraint {
  /** The requests that it applies to. If absent or empty, it applies to all of the claim's. */
  requests?: string[];
  /** Always has a domain, as in `gpu.example.com/numaNode`. */
  matchAttribute: string;
}

export interface AllocationResult {
  devices: {
    results?: DeviceRequestAllocationResult[];
    config?: (DeviceConfiguration & { source: 'FromClass' | 'FromClaim'; requests?: string[] })[];
  };
  /** The nodes that can reach the devices. If absent, all can. */
  nodeSelector?: NodeSelector;
}

/** A device that was allocated for a request. */
export interface DeviceRequestAllocationResult extends DeviceId {
  request: string;
  adminAccess?: boolean;
}
