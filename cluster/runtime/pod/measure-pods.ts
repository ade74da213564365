import type { Usage } from '../machine.ts';
import { getProcessTree } from '../shim/process-table.ts';
import type { LocalPod } from './local-pod.ts';
import { createTreeReader, type ReadTree } from './process-usage.ts';

/**
 * Measures the resource usage of these Pods' containers, by container ID, without waking their
 * shims.
 */
export function measurePods(pods: readonly LocalPod[]): Map<string, Usage> {
  const readTree = createTreeReader();
  return new Map(pods.flatMap((pod) => measurePod(pod, readTree)));
}

function measurePod({ process, runs }: LocalPod, readTree: ReadTree): [string, Usage][] {
  const processes = process.pid === undefined ? [] : readTree(process.pid);
  return runs.flatMap(({ id, running }) => {
    const mainProcess = processes.find(({ podPid }) => podPid === running?.pid);
    if (!mainProcess) return [];
    const tree = getProcessTree(mainProcess.pid, processes);
    const cpuSeconds = tree.reduce((sum, each) => sum + each.cpuSeconds, 0);
    const memoryBytes = tree.reduce((sum, each) => sum + each.memoryBytes, 0);
    return [[id, { cpuSeconds, memoryBytes }]];
  });
}
