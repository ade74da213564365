import type { MachineCommand } from '#kubernetes-logic';
import { ClusterClient } from '../../../cluster/client/cluster-client.ts';
import { simulatedClusterOptions } from '../../../cluster/client/simulate-cluster.ts';
import { SimulatedBackend } from '../../../cluster/client/simulated-backend.ts';
import { GoalTestMachine } from '../../../cluster/goals/engine/testing/goal-test-machine.ts';
import {
  LiveCluster,
  type LiveClusterOptions,
} from '../../../cluster/kubernetes/live/live-cluster.ts';
import type { ClusterParts } from '../../../cluster/kubernetes/parts.ts';

export type ScenarioOptions = Partial<Pick<LiveClusterOptions, 'nodes' | 'lags'>>;

/** With this grace period, a container is still shutting down when the scenario ends. */
export const slowShutdownSeconds = 3600;

export const pods = '/api/v1/namespaces/default/pods';
export const configMaps = '/api/v1/namespaces/default/configmaps';
export const replicaSets = '/apis/apps/v1/namespaces/default/replicasets';

/** Its containers exit with an error when they're stopped, unless they have a long grace period. */
class SlowMachine extends GoalTestMachine {
  override execute(commands: readonly MachineCommand[]): void {
    for (const command of commands) {
      if (command.type !== 'stop-container') super.execute([command]);
      else if (command.gracePeriodSeconds < slowShutdownSeconds / 2) this.fail(command.id);
    }
  }
}

/** A simulated cluster with one node by default. Its components only run during `wait`. */
export class ScenarioCluster extends ClusterClient<SimulatedBackend<SlowMachine>> {
  /** What `kubectl logs` receives from the container runtime. */
  log = '';

  constructor(parts: ClusterParts, overrides: ScenarioOptions = {}) {
    const options = { ...simulatedClusterOptions, nodes: 1, ...overrides };
    const core = new LiveCluster(parts, options);
    super(new SimulatedBackend(core, { ...options, adminToken: 'you', Machine: SlowMachine }));
  }

  wait(seconds: number): Promise<void> {
    return this.backend.advance(seconds);
  }

  async createPod(name: string, spec: object = {}, labels: object = {}): Promise<void> {
    await this.request('POST', pods, { metadata: { name, labels }, spec: podSpec(spec) });
  }

  async createReplicaSet(name: string, replicas: number, spec: object = {}): Promise<void> {
    await this.request('POST', replicaSets, {
      metadata: { name },
      spec: { replicas, ...workloadSpec(name, spec) },
    });
  }

  async createConfigMap(name: string, data: object, labels: object = {}): Promise<void> {
    await this.request('POST', configMaps, { metadata: { name, labels }, data });
  }

  async listPodNames(app: string): Promise<string[]> {
    const { items } = await this.get(`${pods}?labelSelector=app=${app}`);
    return items.map(({ metadata }: { metadata: { name: string } }) => metadata.name);
  }

  /** Compacts etcd at its current revision. */
  async compact(): Promise<void> {
    const { metadata } = await this.get(configMaps);
    const revision = Number(metadata.resourceVersion);
    await this.backend.callCore({ etcd: { call: 'compact', revision } }, 'etcd');
  }
}

/** Returns the selector and the template of a workload. */
export function workloadSpec(app: string, spec: object): object {
  return {
    selector: { matchLabels: { app } },
    template: { metadata: { labels: { app } }, spec: podSpec(spec) },
  };
}

function podSpec(spec: object): object {
  return { containers: [{ name: 'app', image: 'web' }], ...spec };
}
