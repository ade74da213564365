import type { Usage } from '../machine.ts';
import { getProcessTree } from '../shim/process-table.ts';
import type { LocalPod } from './local-pod.ts';
import { createTreeReader, type ProcessUsage, readMemoryBytes } from './process-usage.ts';

/**
 * Measures the resource usage of these Pods' containers, by container ID, without waking their
 * shims.
 */
export function measurePods(
  pods: readonly LocalPod[],
  measureMemory = readMemoryBytes,
): Map<string, Usage> {
  const readTree = createTreeReader();
  const usage = new Map<string, Usage>();
  for (const { process, runs } of pods) {
    // The first process is outside the Pod, so its PID may equal that of one inside.
    const table = process.pid === undefined ? [] : readTree(process.pid).slice(1);
    for (const { id, container, running } of runs) {
      const processes = running ? findProcesses(process.listPids(container.name), table) : [];
      if (processes.length === 0) continue;
      const cpuSeconds = processes.reduce((sum, each) => sum + each.cpuSeconds, 0);
      usage.set(id, { cpuSeconds, memoryBytes: measureMemory(processes) });
    }
  }
  return usage;
}

/** Returns the processes with these PIDs inside the Pod, and all their descendants. */
function findProcesses(podPids: readonly number[], table: readonly ProcessUsage[]): ProcessUsage[] {
  return table
    .filter(({ podPid }) => podPids.includes(podPid))
    .flatMap(({ pid }) => getProcessTree(pid, table));
}
