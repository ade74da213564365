import type { Usage } from '../machine.ts';
import { treeOf } from '../shim/process-table.ts';
import type { LocalPod } from './local-pod.ts';
import { openProcesses, type ReadTree } from './process-usage.ts';

/** What the containers of these Pods use, by their ids. The Pods need not wake for it. */
export function measurePods(pods: readonly LocalPod[]): Map<string, Usage> {
  const readTree = openProcesses();
  return new Map(pods.flatMap((pod) => measurePod(pod, readTree)));
}

function measurePod({ process, runs }: LocalPod, readTree: ReadTree): [string, Usage][] {
  const all = process.pid === undefined ? [] : readTree(process.pid);
  return runs.flatMap(({ id, running }) => {
    const first = all.find(({ inner }) => inner === running?.pid);
    if (!first) return [];
    const own = treeOf(first.pid, all);
    const cpuSeconds = own.reduce((sum, each) => sum + each.cpuSeconds, 0);
    const memoryBytes = own.reduce((sum, each) => sum + each.memoryBytes, 0);
    return [[id, { cpuSeconds, memoryBytes }]];
  });
}
