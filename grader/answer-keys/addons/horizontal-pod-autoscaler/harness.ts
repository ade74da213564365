import type {
  Controller,
  HorizontalPodAutoscaler,
  HorizontalPodAutoscalerSpec,
  Pod,
  PodMeasurements,
} from 'course/kit';
import { formatTime } from 'course/kit';
import type { HorizontalPodAutoscalerParts } from '#exercise/addons/horizontal-pod-autoscaler';
import { attachCalls, FakeCluster } from '#suite';

const labels = { app: 'web' };

/**
 * Runs an autoscaler against a Deployment named `web`, whose Pods share the load evenly. Each Pod
 * requests one core, and the default target is 50% utilization.
 */
export class AutoscalerHarness {
  readonly cluster = new FakeCluster();
  readonly #controllerClass: new (
    parts: HorizontalPodAutoscalerParts,
  ) => Controller;
  #controller: Controller;
  readonly #log: string[] = [];
  /** The total usage of all Pods in millicores, or undefined if there are no metrics. */
  load: number | undefined = 0;

  constructor(
    controllerClass: new (parts: HorizontalPodAutoscalerParts) => Controller,
    replicas: number,
    spec: Partial<HorizontalPodAutoscalerSpec> = {},
  ) {
    this.#controllerClass = controllerClass;
    const template = { metadata: { labels }, spec: { containers: [] } };
    const { server } = this.cluster;
    server.place('deployments', {
      metadata: { name: 'web' },
      spec: { replicas, selector: { matchLabels: labels }, template },
    });
    const resource = { name: 'cpu', target: { type: 'Utilization', averageUtilization: 50 } };
    server.place('horizontalpodautoscalers', {
      metadata: { name: 'web' },
      spec: {
        scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' },
        minReplicas: 1,
        maxReplicas: 10,
        metrics: [{ type: 'Resource', resource }],
        ...spec,
      },
    });
    this.#controller = this.#start();
    attachCalls(() => this.#log);
  }

  /** Replaces the controller with a new instance, as after a crash. */
  restart(): void {
    this.#controller = this.#start();
  }

  /** Advances the clock, syncing every 15 seconds. */
  runForMinutes(minutes: number): void {
    for (let syncs = 0; syncs < 4 * minutes; syncs++) {
      this.sync();
      this.cluster.clock.advance(15_000);
    }
  }

  sync(): void {
    this.#reconcilePods();
    const before = this.replicas;
    this.#controller.sync('default/web');
    const used = this.load === undefined ? 'unknown' : `${this.load}m in all`;
    const second = this.cluster.clock.now() / 1000;
    this.#log.push(
      `sync('default/web')  // at ${formatTime(second * 1000).slice(11, 19)}, load ${used}: ${before} -> ${this.replicas}`,
    );
  }

  /** The Deployment's desired replica count. */
  get replicas(): number {
    return this.cluster.server.get('deployments', 'default', 'web').spec?.replicas ?? 0;
  }

  get status(): NonNullable<HorizontalPodAutoscaler['status']> {
    const autoscaler = this.cluster.server.get('horizontalpodautoscalers', 'default', 'web');
    return autoscaler.status ?? { desiredReplicas: 0 };
  }

  /** The conditions, formatted as `AbleToScale=True ReadyForNewScale`. */
  get conditions(): string[] {
    return (this.status.conditions ?? []).map(({ type, status, reason }) => {
      return `${type}=${status} ${reason}`;
    });
  }

  #start(): Controller {
    const { client, clock, events } = this.cluster;
    const metrics: PodMeasurements = { pods: () => ({ items: this.#measure() }) };
    return new this.#controllerClass({ client, clock, events, metrics });
  }

  #measure() {
    const { load } = this;
    if (load === undefined) return [];
    const pods = this.cluster.server.list('pods').items;
    const cpu = `${Math.floor((load * 1_000_000) / pods.length)}n`;
    return pods.map(({ metadata: { name } }) => ({
      metadata: { name },
      timestamp: formatTime(this.cluster.clock.now()),
      window: '15s',
      containers: [{ name: 'web', usage: { cpu, memory: '10Mi' } }],
    }));
  }

  /**
   * Adds or deletes Pods to match the replica count. New Pods look as if they've been ready for a
   * long time.
   */
  #reconcilePods(): void {
    const { server } = this.cluster;
    const names = server.list('pods').items.map(({ metadata }) => metadata.name);
    for (const name of names.slice(this.replicas))
      server.delete('pods', 'default', name, { gracePeriodSeconds: 0 });
    for (let i = names.length; i < this.replicas; i++) server.place('pods', readyPod(`web-${i}`));
  }
}

function readyPod(name: string): Pod {
  const longAgo = '2020-01-01T00:00:00Z';
  const resources = { requests: { cpu: '1' } };
  return {
    metadata: { name, labels },
    spec: { containers: [{ name: 'web', image: 'web', resources }] },
    status: {
      phase: 'Running',
      startTime: longAgo,
      conditions: [{ type: 'Ready', status: 'True', lastTransitionTime: longAgo }],
    },
  };
}
