import type { Pod, Quantity, Stored } from 'course/kit';
import type { ContainerPreparer } from './mounts-and-environment/container-preparer.ts';
import type { ImageGate } from './pods/image-gate.ts';

/**
 * A node's optional features. Without them, every Pod is admitted and gets nothing beyond its spec.
 */
export interface NodeOptions {
  readonly preparer?: ContainerPreparer;
  readonly images?: ImageGate;
  /** The node's IP address. */
  readonly hostIP?: string;
  /** The total resources available to Pods. Pods that don't fit are rejected. */
  readonly allocatable?: Readonly<Record<string, Quantity>>;
}

/**
 * Returns the Pod with its known IP addresses in its status. A `hostNetwork` Pod gets the node's
 * address.
 */
export function withAddresses<P extends Pod | Stored<Pod>>(
  pod: P,
  sandboxIP: string | undefined,
  { hostIP }: NodeOptions,
): P {
  const podIP = sandboxIP || (pod.spec?.hostNetwork && hostIP);
  const addresses = {
    ...(hostIP && { hostIP, hostIPs: [{ ip: hostIP }] }),
    ...(podIP && { podIP, podIPs: [{ ip: podIP }] }),
  };
  return { ...pod, status: { ...pod.status, ...addresses } };
}
