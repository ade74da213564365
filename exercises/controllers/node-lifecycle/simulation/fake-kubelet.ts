import { formatMicroTime, formatTime, type Node, type Pod, type Stored } from 'course/kit';
import { joinWithAnd, plural, t } from '#simulation';
import type { SmallCluster } from '#small-cluster';
import { getReadyStatus, isTerminating } from './parts.ts';

const leaseNamespace = 'kube-node-lease';
const pressureConditions = ['MemoryPressure', 'DiskPressure', 'PIDPressure'] as const;

/**
 * A fake kubelet that sends heartbeats and starts and stops its node's Pods. While disconnected, it
 * does nothing.
 */
export class FakeKubelet {
  isDisconnected = false;
  /** The time of its last heartbeat, on the simulation's clock. */
  lastHeartbeatAt: number;

  constructor(
    private readonly cluster: SmallCluster,
    readonly name: string,
    zone: string,
    /** How far the node's clock lags behind. */
    private readonly clockLagMs: number,
  ) {
    const labels = { 'topology.kubernetes.io/zone': zone };
    cluster.server.place('nodes', {
      kind: 'Node',
      metadata: { name, labels },
      status: { conditions: this.healthyConditions() },
    });
    cluster.server.place('leases', {
      metadata: { name, namespace: leaseNamespace },
      spec: { holderIdentity: name, renewTime: this.renewTime() },
    });
    this.lastHeartbeatAt = cluster.clock.now();
  }

  /**
   * Renews the Lease, posts the node status if the stored one differs, and syncs the Pods. Returns
   * the narration.
   */
  sync(): string[] {
    if (this.isDisconnected) return [];
    this.lastHeartbeatAt = this.cluster.clock.now();
    const lease = this.cluster.server.get('leases', leaseNamespace, this.name);
    this.cluster.server.update('leases', {
      ...lease,
      spec: { ...lease.spec, renewTime: this.renewTime() },
    });
    const pods = this.listPods();
    const terminating = pods.filter(isTerminating);
    for (const { metadata } of terminating)
      this.cluster.server.delete('pods', 'default', metadata.name, { gracePeriodSeconds: 0 });
    const starting = pods.filter((pod) => !isTerminating(pod) && getReadyStatus(pod) !== 'True');
    for (const pod of starting) this.markReady(pod);
    return [
      ...this.postStatus(),
      ...this.describePods(terminating, (values) =>
        t('The kubelet on {node} has stopped {pods}.', values),
      ),
      ...this.describePods(starting, (values) =>
        plural(
          '{pods} is ready on {node}.',
          '{pods} are ready on {node}.',
          starting.length,
          values,
        ),
      ),
    ];
  }

  private describePods(
    pods: readonly Stored<Pod>[],
    sentence: (values: { pods: string; node: string }) => string,
  ): string[] {
    if (pods.length === 0) return [];
    const names = pods.map(({ metadata }) => metadata.name);
    return [sentence({ pods: joinWithAnd(names), node: this.name })];
  }

  private listPods(): Stored<Pod>[] {
    return this.cluster.server
      .list('pods')
      .items.filter(({ spec }) => spec?.nodeName === this.name);
  }

  private postStatus(): string[] {
    const node = this.cluster.server.get('nodes', '', this.name);
    const before = getReadyStatus(node);
    if (before === 'True') return [];
    this.cluster.server.updateStatus('nodes', {
      ...node,
      status: { conditions: this.healthyConditions() },
    });
    return [
      t('The kubelet on {node} posts its status: Ready changes from {before} to True.', {
        node: this.name,
        before: String(before),
      }),
    ];
  }

  private markReady(pod: Stored<Pod>): void {
    const conditions = [{ type: 'Ready', status: 'True' }];
    this.cluster.server.updateStatus('pods', { ...pod, status: { phase: 'Running', conditions } });
  }

  private healthyConditions(): NonNullable<NonNullable<Node['status']>['conditions']> {
    const time = formatTime(this.cluster.clock.now() - this.clockLagMs);
    const times = { lastHeartbeatTime: time, lastTransitionTime: time };
    return [
      { type: 'Ready', status: 'True', reason: 'KubeletReady', ...times },
      ...pressureConditions.map((type) => ({ type, status: 'False', ...times })),
    ];
  }

  private renewTime(): string {
    return formatMicroTime(this.cluster.clock.now() - this.clockLagMs);
  }
}
