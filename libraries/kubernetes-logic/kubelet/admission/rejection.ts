import {
  type Container,
  formatTime,
  type Pod,
  type PodStatus,
  type Quantity,
  quantityMilliValue,
  quantityValue,
} from 'course/kit';

/** Why a kubelet doesn't admit a Pod. `reason` is a code such as `OutOfpods`. */
export interface Rejection {
  readonly reason: string;
  readonly message: string;
}

/**
 * Returns a rejection if the Pod would exceed the node's Pod count, CPU or memory. The scheduler
 * checks this too, but it can be wrong, and `spec.nodeName` bypasses it.
 * Upstream: kubernetes pkg/kubelet/lifecycle/predicate.go and the scheduler's NodeResourcesFit
 * plugin.
 */
export function rejectForResources(
  pod: Pod,
  others: readonly Pod[],
  allocatable: Readonly<Record<string, Quantity>>,
): Rejection | undefined {
  for (const name of ['pods', 'cpu', 'memory']) {
    const capacity = allocatable[name];
    const requested = getPodRequest(pod, name);
    if (capacity === undefined || requested === 0) continue;
    const used = others.reduce((sum, other) => sum + getPodRequest(other, name), 0);
    const limit = toNumber(name, capacity);
    if (used + requested <= limit) continue;
    const amounts = `requested: ${requested}, used: ${used}, capacity: ${limit}`;
    const message = `Node didn't have enough resource: ${name}, ${amounts}`;
    return { reason: `OutOf${name}`, message };
  }
  return undefined;
}

/** Converts a quantity to a number. Like upstream, it uses millicores for CPU. */
export function toNumber(name: string, quantity: Quantity): number {
  return name === 'cpu' ? quantityMilliValue(quantity) : quantityValue(quantity);
}

/**
 * Returns a Pod's peak request. Init containers run one at a time, so only the largest counts, but
 * a sidecar adds to everything after it.
 */
export function getPodRequest({ spec }: Pod, name: string): number {
  if (name === 'pods') return 1;
  const podRequest = spec?.resources?.requests?.[name];
  if (podRequest !== undefined) return toNumber(name, podRequest);
  const containerRequest = ({ resources }: Container) =>
    toNumber(name, resources?.requests?.[name] ?? resources?.limits?.[name] ?? '0');
  let sidecars = 0;
  let peak = 0;
  for (const init of spec?.initContainers ?? []) {
    peak = Math.max(peak, sidecars + containerRequest(init));
    if (init.restartPolicy === 'Always') sidecars += containerRequest(init);
  }
  const running = (spec?.containers ?? []).reduce(
    (sum, each) => sum + containerRequest(each),
    sidecars,
  );
  return Math.max(peak, running);
}

/**
 * Returns the status of a rejected Pod.
 * Upstream: kubernetes pkg/kubelet/kubelet.go, rejectPod.
 */
export function rejectedStatus(
  { status }: Pod,
  { reason, message }: Rejection,
  now: number,
): PodStatus {
  const startTime = formatTime(now);
  return { ...status, startTime, phase: 'Failed', reason, message: `Pod was rejected: ${message}` };
}

/** Reports whether a Pod was rejected at admission, so it never ran. */
export function isRejected({ status }: Pod): boolean {
  return status?.phase === 'Failed' && /^(OutOf|NodePorts$)/.test(status.reason ?? '');
}
