import type { Quantity } from '../../kubernetes.ts';
import { compareQuantities, subtractQuantities } from '../../quantity/arithmetic.ts';
import { formatQuantity } from '../../quantity/format.ts';
import { parseQuantity } from '../../quantity/parse.ts';
import type { Signals } from './pressure.ts';

/** Quantities keyed by resource name, such as `{ cpu: '4', memory: '8Gi' }`. */
export type Resources = Readonly<Record<string, Quantity>>;

/** Resources withheld from Pods. An absent field reserves nothing. */
export interface Reservations {
  /** Reserved for the kubelet and the container runtime. */
  readonly kubeReserved?: Resources;
  /** Reserved for the operating system. */
  readonly systemReserved?: Resources;
  /** If less than this is available, the kubelet evicts Pods immediately. */
  readonly evictionHard?: Signals;
}

/** Returns what Pods can use: the capacity minus all reservations. Huge pages count as reserved memory. */
export function allocatableOf(capacity: Resources, reservations: Reservations): Resources {
  const { kubeReserved, systemReserved, evictionHard = {} } = reservations;
  const hugePages = Object.entries(capacity).filter(([name]) => name.startsWith('hugepages-'));
  const reserved: readonly (Resources | undefined)[] = [
    kubeReserved,
    systemReserved,
    { memory: evictionHard['memory.available'] ?? '0' },
    { 'ephemeral-storage': evictionHard['nodefs.available'] ?? '0' },
    ...hugePages.map(([, amount]) => ({ memory: amount })),
  ];
  const allocatable = Object.entries(capacity).map(([name, total]) => {
    let rest = parseQuantity(total);
    for (const amounts of reserved) rest = subtractQuantities(rest, amounts?.[name] ?? '0');
    return [name, compareQuantities(rest, '0') < 0 ? '0' : formatQuantity(rest)];
  });
  return Object.fromEntries(allocatable);
}
