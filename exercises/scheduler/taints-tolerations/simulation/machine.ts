import type { Node, NodeInfo, Random, Taint } from 'course/kit';
import type { Workload } from './workload.ts';

/** A taint that keeps Pods off a node, and one that only lowers its score. */
export const gpuTaint: Taint = { key: 'gpu', value: 'a100', effect: 'NoSchedule' };
export const oldTaint: Taint = { key: 'old', value: 'yes', effect: 'PreferNoSchedule' };

/** A simulated node that the user can change, and the Pods on it. */
export class Machine {
  cordoned = false;
  gpu = false;
  old = false;
  ssd = false;
  readonly pods: Workload[] = [];

  constructor(
    readonly name: string,
    readonly zone: string,
    /** `cpu` is in millicores, and `memory` is in GiB. */
    readonly cpu: number,
    readonly memory: number,
  ) {}

  get info(): NodeInfo {
    return { node: this.node, pods: this.pods.map(({ pod }) => pod) };
  }

  private get node(): Node {
    const taints = [...(this.gpu ? [gpuTaint] : []), ...(this.old ? [oldTaint] : [])];
    return {
      apiVersion: 'v1',
      kind: 'Node',
      metadata: {
        name: this.name,
        labels: { 'topology.kubernetes.io/zone': this.zone, disk: this.ssd ? 'ssd' : 'hdd' },
      },
      spec: { taints, ...(this.cordoned && { unschedulable: true }) },
      status: {
        allocatable: { cpu: `${this.cpu}m`, memory: `${this.memory}Gi`, pods: '110' },
      },
    };
  }
}

/**
 * Creates four nodes in two zones. One node in each zone has an SSD. One node has GPUs, and a
 * different one is old.
 */
export function createMachines(random: Random): Machine[] {
  const nodes = [
    new Machine('a', 'eu-1', 4000, 8),
    new Machine('b', 'eu-1', 3000, 8),
    new Machine('c', 'eu-2', 4000, 8),
    new Machine('d', 'eu-2', 3000, 8),
  ];
  nodes[random.intn(2)]!.ssd = true;
  nodes[2 + random.intn(2)]!.ssd = true;
  const gpuIndex = random.intn(4);
  nodes[gpuIndex]!.gpu = true;
  nodes[(gpuIndex + 1 + random.intn(3)) % 4]!.old = true;
  return nodes;
}
