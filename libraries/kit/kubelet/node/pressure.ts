import type { Quantity } from '../../kubernetes.ts';
import { compareQuantities } from '../../quantity/arithmetic.ts';

/** A measurement that tells the kubelet if its node is low on a resource. */
export type Signal =
  | 'memory.available'
  | 'nodefs.available'
  | 'nodefs.inodesFree'
  | 'imagefs.available'
  | 'imagefs.inodesFree'
  | 'pid.available';

/** Quantities keyed by signal: either the amounts available or the minimum thresholds. */
export type Signals = Readonly<Partial<Record<Signal, Quantity>>>;

/** The conditions that report what a node is low on. */
export type PressureType = 'MemoryPressure' | 'DiskPressure' | 'PIDPressure';

const pressureBySignal: Readonly<Record<Signal, PressureType>> = {
  'memory.available': 'MemoryPressure',
  'nodefs.available': 'DiskPressure',
  'nodefs.inodesFree': 'DiskPressure',
  'imagefs.available': 'DiskPressure',
  'imagefs.inodesFree': 'DiskPressure',
  'pid.available': 'PIDPressure',
};

/** Returns the node's current pressures, where less than the threshold is available. */
export function pressuresSeen(available: Signals, evictionHard: Signals): PressureType[] {
  const lowSignals = (Object.keys(pressureBySignal) as Signal[]).filter((signal) => {
    const amount = available[signal];
    const threshold = evictionHard[signal];
    return (
      amount !== undefined && threshold !== undefined && compareQuantities(amount, threshold) < 0
    );
  });
  return [...new Set(lowSignals.map((signal) => pressureBySignal[signal]))];
}
