import { type Controller, keyOf, type SyncResult } from 'course/kit';
import { t } from '#simulation';
import { type SmallCluster, type SmallQueue, syncKey, WriteLog } from '#small-cluster';
import { describeWrites } from './describe-writes.ts';
import { isTerminating, type NodePart, type TaintsPart } from './parts.ts';

/**
 * Runs the exercise's two controllers with their queues, and tracks the evictions that are
 * scheduled.
 */
export class NodeControllers {
  private readonly log: WriteLog;
  private readonly lifecycle: Controller & { monitor(): void };
  private readonly eviction: Controller;
  private readonly nodeQueue: SmallQueue;
  private readonly podQueue: SmallQueue;
  /** The time at which each Pod is due to be synced again, by key. */
  private readonly requeueTimes = new Map<string, number>();

  constructor(
    private readonly cluster: SmallCluster,
    part: NodePart,
    { toleratesTaint }: TaintsPart,
  ) {
    const { clock } = cluster;
    this.log = new WriteLog(cluster.server, () => cluster.server.revision);
    this.nodeQueue = cluster.queue();
    this.podQueue = cluster.queue();
    const nodes = cluster.informer('nodes');
    const pods = cluster.informer('pods');
    const shared = { client: this.log.clientOf('controllers'), clock, nodes, pods };
    this.lifecycle = new part.NodeLifecycleController({
      ...shared,
      queue: this.nodeQueue,
      leases: cluster.informer('leases'),
    });
    this.eviction = new part.TaintEvictionController({
      ...shared,
      queue: this.podQueue,
      tolerates: (toleration, taint) => toleratesTaint(toleration, taint),
    });
  }

  /**
   * Lets both controllers process everything that is due. Returns a narration of what they did and
   * scheduled.
   */
  sync(): string[] {
    this.cluster.deliver();
    this.lifecycle.monitor();
    const failures = this.drain(this.lifecycle, this.nodeQueue);
    const evictions = this.syncEvictions();
    return [...describeWrites(this.log.takeWrites()), ...failures, ...evictions];
  }

  /** Returns the seconds until a Pod is evicted, or undefined if no eviction is scheduled. */
  secondsUntilEviction(pod: string): number | undefined {
    const dueAt = this.requeueTimes.get(`default/${pod}`);
    return dueAt === undefined ? undefined : Math.round((dueAt - this.cluster.clock.now()) / 1000);
  }

  /**
   * Syncs all keys that are due, recording requeues in `requeueTimes`. Returns a message for each
   * failed sync.
   */
  private drain(
    controller: Controller,
    queue: SmallQueue,
    requeueTimes = new Map<string, number>(),
  ): string[] {
    const failures: string[] = [];
    this.cluster.deliver();
    for (let key = queue.get(); key !== undefined; key = queue.get()) {
      const recording = {
        sync: (each: string) => this.recordRequeue(each, controller.sync(each), requeueTimes),
      };
      const error = syncKey(recording, queue, key);
      if (error)
        failures.push(
          t('A sync of {key} is rejected and will be retried: "{error}".', {
            key,
            error: error.message,
          }),
        );
      this.cluster.deliver();
    }
    return failures;
  }

  private recordRequeue(
    key: string,
    result: SyncResult,
    requeueTimes: Map<string, number>,
  ): SyncResult {
    if (result) requeueTimes.set(key, this.cluster.clock.now() + result.requeueAfterMs);
    else requeueTimes.delete(key);
    return result;
  }

  /** Runs the eviction controller and describes the evictions that it schedules or cancels. */
  private syncEvictions(): string[] {
    const before = new Set(this.requeueTimes.keys());
    const failures = this.drain(this.eviction, this.podQueue, this.requeueTimes);
    const pods = this.cluster.server.list('pods').items.filter((pod) => !isTerminating(pod));
    const changed = pods.filter(
      (pod) => before.has(keyOf(pod)) !== this.requeueTimes.has(keyOf(pod)),
    );
    return [
      ...failures,
      ...changed.map(({ metadata: { name }, spec }) => {
        const seconds = this.secondsUntilEviction(name);
        const values = { pod: name, node: spec?.nodeName ?? '' };
        return seconds === undefined
          ? t('{pod} can stay on {node} after all.', values)
          : t('{pod} can stay on {node} for another {seconds} s.', { ...values, seconds });
      }),
    ];
  }
}
