import type { Pod, Random, Stored, Toleration } from 'course/kit';
import { t } from '#simulation';
import type { SmallCluster } from '#small-cluster';
import { getReadyStatus, isTerminating, type NodePart } from './parts.ts';

/** The desired number of Pods for each workload. */
const desiredReplicas = { web: 4, db: 2 } as const;
export type WorkloadName = keyof typeof desiredReplicas;
export const workloadNames = ['web', 'db'] as const satisfies readonly WorkloadName[];

const webTolerations = ['not-ready', 'unreachable'].map(
  (key): Toleration => ({
    key: `node.kubernetes.io/${key}`,
    operator: 'Exists',
    effect: 'NoExecute',
    tolerationSeconds: 30,
  }),
);

/**
 * Stands in for the ReplicaSet controller and the scheduler: creates missing Pods and assigns them
 * to nodes. It also places an agent Pod on each node.
 */
export class Workloads {
  private createdCount = 0;

  constructor(
    private readonly cluster: SmallCluster,
    private readonly part: NodePart,
    private readonly random: Random,
  ) {}

  /** Creates a DaemonSet Pod, which tolerates every taint. */
  placeAgent(node: string): void {
    this.place(`agent-${node}`, node, [{ operator: 'Exists' }]);
  }

  /** Creates the missing Pods and describes where they were scheduled. */
  reconcile(): string[] {
    return workloadNames.flatMap((kind) => {
      const missing = Math.max(0, desiredReplicas[kind] - this.listPods(kind).length);
      return Array.from({ length: missing }, () => this.create(kind));
    });
  }

  /** Formats a workload's ready and desired Pods as `web 3 of 4`. */
  formatReadiness(kind: WorkloadName): string {
    const ready = this.listPods(kind).filter((pod) => getReadyStatus(pod) === 'True').length;
    return t('{workload} {ready} of {desired}', {
      workload: kind,
      ready,
      desired: desiredReplicas[kind],
    });
  }

  private listPods(kind: WorkloadName): Stored<Pod>[] {
    return this.cluster.server
      .list('pods')
      .items.filter((pod) => pod.metadata.name.startsWith(`${kind}-`) && !isTerminating(pod));
  }

  private create(kind: WorkloadName): string {
    const node = this.pickNode(kind);
    if (!node)
      return t('No node can take another {kind} Pod, because they all have taints.', { kind });
    this.createdCount += 1;
    const name = `${kind}-${this.createdCount}`;
    this.place(name, node, kind === 'web' ? webTolerations : undefined);
    return t('{pod} is created and scheduled on {node}.', { pod: name, node });
  }

  /**
   * Picks the untainted node with the fewest Pods of this kind, breaking ties by the total number
   * of Pods.
   */
  private pickNode(kind: WorkloadName): string | undefined {
    const pods = this.cluster.server.list('pods').items.filter((pod) => !isTerminating(pod));
    const load = (node: string) => {
      const nodePods = pods.filter(({ spec }) => spec?.nodeName === node);
      return (
        nodePods.filter(({ metadata }) => metadata.name.startsWith(kind)).length * 10 +
        nodePods.length
      );
    };
    const untainted = this.cluster.server
      .list('nodes')
      .items.filter(({ spec }) => !spec?.taints?.length);
    const loads = untainted.map(({ metadata: { name } }) => ({ name, load: load(name) }));
    const minLoad = Math.min(...loads.map((each) => each.load));
    const best = loads.filter((each) => each.load === minLoad);
    return best.length === 0 ? undefined : best[this.random.intn(best.length)]!.name;
  }

  private place(name: string, nodeName: string, tolerations: Toleration[] | undefined): void {
    const withDefaults = this.part.defaultTolerations(tolerations);
    this.cluster.server.place('pods', {
      metadata: { name },
      spec: { nodeName, containers: [{ name: 'main' }], tolerations: withDefaults },
      status: { phase: 'Pending', conditions: [{ type: 'Ready', status: 'False' }] },
    });
  }
}
