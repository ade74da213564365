import {
  type Container,
  formatTime,
  type Pod,
  type PodStatus,
  type Quantity,
  quantityMilliValue,
  quantityValue,
} from 'course/kit';

/** Why a kubelet does not take a Pod: `OutOfpods`. */
export interface Rejection {
  readonly reason: string;
  readonly message: string;
}

/**
 * Whether a node has room for one more Pod beside those that it has: for its number, its CPU and its memory. The scheduler has
 * asked that before, but it can be wrong, and `spec.nodeName` avoids it.
 * Upstream: kubernetes pkg/kubelet/lifecycle/predicate.go and the scheduler's plugin NodeResourcesFit.
 */
export function rejectForResources(
  pod: Pod,
  others: readonly Pod[],
  allocatable: Readonly<Record<string, Quantity>>,
): Rejection | undefined {
  for (const name of ['pods', 'cpu', 'memory']) {
    const capacity = allocatable[name];
    const requested = requestOf(pod, name);
    if (capacity === undefined || requested === 0) continue;
    const used = others.reduce((sum, other) => sum + requestOf(other, name), 0);
    const room = amountOf(name, capacity);
    if (used + requested <= room) continue;
    const amounts = `requested: ${requested}, used: ${used}, capacity: ${room}`;
    const message = `Node didn't have enough resource: ${name}, ${amounts}`;
    return { reason: `OutOf${name}`, message };
  }
  return undefined;
}

/** CPU is counted in thousandths, as upstream does. */
function amountOf(name: string, quantity: Quantity): number {
  return name === 'cpu' ? quantityMilliValue(quantity) : quantityValue(quantity);
}

/** Init containers run one after the other, so the largest one counts; sidecars stay beside all that come later. */
function requestOf({ spec }: Pod, name: string): number {
  if (name === 'pods') return 1;
  const ask = ({ resources }: Container) =>
    amountOf(name, resources?.requests?.[name] ?? resources?.limits?.[name] ?? '0');
  let [sidecars, peak] = [0, 0];
  for (const init of spec?.initContainers ?? []) {
    peak = Math.max(peak, sidecars + ask(init));
    if (init.restartPolicy === 'Always') sidecars += ask(init);
  }
  const together = (spec?.containers ?? []).reduce((sum, each) => sum + ask(each), sidecars);
  return Math.max(peak, together);
}

/** The status of a Pod that is not taken. Upstream: kubernetes pkg/kubelet/kubelet.go, rejectPod. */
export function rejectedStatus(
  { status }: Pod,
  { reason, message }: Rejection,
  now: number,
): PodStatus {
  const startTime = formatTime(now);
  return { ...status, startTime, phase: 'Failed', reason, message: `Pod was rejected: ${message}` };
}

/** Whether a Pod was not taken: nothing of it ever ran. */
export function isRejected({ status }: Pod): boolean {
  return status?.phase === 'Failed' && /^(OutOf|NodePorts$)/.test(status.reason ?? '');
}
