import type { NodeCondition } from '../../kubernetes.ts';
import type { PressureType } from './pressure.ts';

/** A node condition without its timestamps. */
export type FreshCondition = Required<
  Pick<NodeCondition, 'type' | 'status' | 'reason' | 'message'>
>;

/** Returns the node condition for this type of pressure. */
export function pressureCondition(type: PressureType, present: boolean): FreshCondition {
  const [bad, good] = {
    MemoryPressure: ['KubeletHasInsufficientMemory', 'KubeletHasSufficientMemory'],
    DiskPressure: ['KubeletHasDiskPressure', 'KubeletHasNoDiskPressure'],
    PIDPressure: ['KubeletHasInsufficientPID', 'KubeletHasSufficientPID'],
  }[type] as [string, string];
  const message = present ? `the node has ${type}` : `the node has no ${type}`;
  return { type, status: present ? 'True' : 'False', reason: present ? bad : good, message };
}

/** Returns the condition for whether the node can run Pods. */
export function readyCondition(errors: readonly string[]): FreshCondition {
  const type = 'Ready';
  if (errors.length > 0)
    return { type, status: 'False', reason: 'KubeletNotReady', message: errors.join(',') };
  const message = 'kubelet is posting ready status';
  return { type, status: 'True', reason: 'KubeletReady', message };
}
