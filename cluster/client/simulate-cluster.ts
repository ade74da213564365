import type { SavedLines } from '../kubernetes/etcd/saved/saved-state.ts';
import type { Mistake } from '../kubernetes/live/component-switches.ts';
import { LiveCluster, type LiveClusterOptions } from '../kubernetes/live/live-cluster.ts';
import type { ClusterParts } from '../kubernetes/parts.ts';
import { ClusterClient } from './cluster-client.ts';
import { testAccess } from './fake-access.ts';
import { type Machine, type MachineClass, SimulatedBackend } from './simulated-backend.ts';

/** A new cluster of two made-up machines, which is the same each time. */
export const madeUpBeginning: LiveClusterOptions = {
  now: Date.UTC(2026, 0, 1),
  nodes: 2,
  seed: 1,
  access: testAccess,
  saved: { snapshot: [], log: [] },
  runtimeStates: {},
  rebooted: false,
  machine: {
    operatingSystem: 'linux',
    architecture: 'amd64',
    kernelVersion: '6.18.0',
    osImage: 'paper',
  },
};

/** The client of a new cluster in this process, with two made-up machines. `saved` is what an earlier one has left behind. */
export function simulateCluster<M extends Machine>(
  parts: ClusterParts,
  Machine: MachineClass<M>,
  saved: SavedLines = madeUpBeginning.saved,
  mistake?: Mistake,
): ClusterClient<SimulatedBackend<M>> {
  const start = { ...madeUpBeginning, saved, mistake };
  const core = new LiveCluster(parts, start);
  return new ClusterClient(new SimulatedBackend(core, { ...start, adminToken: 'you', Machine }));
}
