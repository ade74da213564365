import {
  type Controller,
  formatTime,
  type HorizontalPodAutoscaler,
  type Pod,
  type PodMeasurements,
  type Random,
  type Stored,
  seededRandom,
} from 'course/kit';
import { type Choice, createChoice, type Frame, type SimulationRun, t } from '#simulation';
import { SmallCluster } from '#small-cluster';
import { describeSync } from './describe-sync.ts';
import { drawLoad, formatLoad, maxPods, type Sample } from './load-picture.ts';

/** The exercise's module. */
export type AutoscalerPart = typeof import('#exercise/addons/horizontal-pod-autoscaler');

const stepMs = 15_000;
// Each Pod's CPU request and target usage, in millicores.
const requestMillicores = 1000;
const targetMillicores = 500;
const labels = { app: 'web' };
const namespacedName = ['default', 'web'] as const;

/**
 * Simulates the Deployment `web`, its Pods, their load and the autoscaler. Each step lasts 15
 * seconds: the load may change at random, the Pods catch up with the replica count, and the
 * autoscaler syncs once.
 */
export class LoadWorld implements SimulationRun {
  readonly #part: AutoscalerPart;
  readonly #random: Random;
  readonly #cluster = new SmallCluster();
  #controller: Controller;
  /** The total load on all Pods, in millicores. */
  #load = 400;
  #hasMetrics = true;
  #samples: Sample[] = [];
  #narration = [t('One Pod has a load of 400m, which is 0.4 cores. It should use 0.5 cores.')];

  constructor(part: AutoscalerPart, seed: number) {
    this.#part = part;
    this.#random = seededRandom(seed);
    this.#createObjects();
    this.#controller = this.#startController();
    this.#syncPods();
    this.#syncPods();
    this.#recordSample();
  }

  step(): void {
    this.#cluster.clock.advance(stepMs);
    const loadMessages = this.#changeLoad();
    this.#syncPods();
    const before = this.#replicas;
    const isStarting = this.#pods.some(({ status }) => status?.phase === 'Pending');
    this.#controller.sync('default/web');
    this.#recordSample();
    this.#narration = [
      ...loadMessages,
      ...describeSync(before, this.#replicas, this.#autoscaler.status, isStarting),
    ];
  }

  choices(): Choice[] {
    const isScaledToZero = this.#replicas === 0;
    const target = formatLoad(this.#load);
    const whyNotDouble = this.#load >= 4000 && t('The load is high enough.');
    return [
      createChoice('more', t('double the load'), whyNotDouble, target),
      createChoice('none', t('stop the load'), this.#load === 0 && t('There is no load.'), target),
      this.#hasMetrics
        ? createChoice('stop-metrics', t('stop the metrics server'))
        : createChoice('start-metrics', t('start the metrics server')),
      createChoice('crash', t('crash the autoscaler')),
      isScaledToZero
        ? createChoice('on', t('scale web to 1'))
        : createChoice('off', t('scale web to 0')),
    ];
  }

  choose(id: string): void {
    this.#narration = [this.#applyChoice(id)];
  }

  frame(): Frame {
    return {
      sentences: this.#narration,
      ...drawLoad(this.#samples, this.#load, this.#needed),
    };
  }

  #applyChoice(id: string): string {
    switch (id) {
      case 'more':
        this.#load = Math.max(500, 2 * this.#load);
        return t('The load is now {load}m.', { load: this.#load });
      case 'none':
        this.#load = 0;
        return t('The clients leave, and the load drops to zero.');
      case 'stop-metrics':
        this.#hasMetrics = false;
        return t('The metrics server stops, so the usage of the Pods is unknown.');
      case 'start-metrics':
        this.#hasMetrics = true;
        return t('The metrics server is back.');
      case 'crash':
        this.#controller = this.#startController();
        return t(
          'The autoscaler crashes. A new one starts, with no memory of earlier recommendations.',
        );
      default:
        this.#scale(id === 'on' ? 1 : 0);
        return t('You scale web to {count}.', { count: this.#replicas });
    }
  }

  #changeLoad(): string[] {
    if (this.#random.intn(8) > 0) return [];
    const load = [300, 900, 1800, 3200][this.#random.intn(4)]!;
    if (load === this.#load) return [];
    const isRising = load > this.#load;
    this.#load = load;
    return [
      isRising
        ? t('The load rises to {load}m.', { load })
        : t('The load falls to {load}m.', { load }),
    ];
  }

  /** The number of Pods that would bring utilization to 50%. */
  get #needed(): number {
    return Math.ceil(this.#load / targetMillicores);
  }

  get #autoscaler(): Stored<HorizontalPodAutoscaler> {
    return this.#cluster.server.get('horizontalpodautoscalers', ...namespacedName);
  }

  get #replicas(): number {
    return this.#cluster.server.get('deployments', ...namespacedName).spec?.replicas ?? 0;
  }

  get #pods(): Stored<Pod>[] {
    return this.#cluster.server.list('pods').items;
  }

  #scale(replicas: number): void {
    const patch = { type: 'merge', patch: { spec: { replicas } } } as const;
    this.#cluster.server.patch('deployments', ...namespacedName, patch, 'scale');
  }

  #recordSample(): void {
    this.#samples.push({ replicas: this.#replicas, needed: this.#needed });
  }

  #startController(): Controller {
    const { server: client, clock } = this.#cluster;
    const metrics: PodMeasurements = { pods: () => ({ items: this.#measure() }) };
    return new this.#part.HorizontalPodAutoscalerController({
      client,
      clock,
      metrics,
      events: { event: () => {} },
    });
  }

  /** Returns Pod metrics. The load is split evenly, and no Pod uses more than its request. */
  #measure() {
    const running = this.#pods.filter(({ status }) => status?.phase === 'Running');
    const cpu = `${Math.min(requestMillicores, Math.floor(this.#load / running.length))}m`;
    return running
      .filter(() => this.#hasMetrics)
      .map(({ metadata: { name } }) => ({
        metadata: { name },
        timestamp: formatTime(this.#cluster.clock.now()),
        window: '15s',
        containers: [{ name: 'web', usage: { cpu, memory: '10Mi' } }],
      }));
  }

  /** Creates or deletes Pods to match the replica count. A new Pod takes one step to start. */
  #syncPods(): void {
    const { server } = this.#cluster;
    const pods = this.#pods;
    for (const pod of pods) {
      if (pod.status?.phase === 'Pending') server.updateStatus('pods', withReadyStatus(pod));
    }
    for (const { metadata } of pods.slice(this.#replicas))
      server.delete('pods', 'default', metadata.name, { gracePeriodSeconds: 0 });
    const resources = { requests: { cpu: `${requestMillicores}m` } };
    const spec = { containers: [{ name: 'web', image: 'web', resources }] };
    for (let i = pods.length; i < this.#replicas; i++)
      server.create('pods', { metadata: { name: `web-${i}`, labels }, spec });
  }

  #createObjects(): void {
    const { server } = this.#cluster;
    const template = { metadata: { labels }, spec: { containers: [] } };
    server.create('deployments', {
      metadata: { name: 'web' },
      spec: { replicas: 1, selector: { matchLabels: labels }, template },
    });
    const target = {
      type: 'Utilization',
      averageUtilization: (100 * targetMillicores) / requestMillicores,
    };
    server.create('horizontalpodautoscalers', {
      metadata: { name: 'web' },
      spec: {
        scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' },
        minReplicas: 1,
        maxReplicas: maxPods,
        metrics: [{ type: 'Resource', resource: { name: 'cpu', target } }],
        behavior: { scaleDown: { stabilizationWindowSeconds: 60 } },
      },
    });
  }
}

function withReadyStatus(pod: Stored<Pod>): Pod {
  const longAgo = '2020-01-01T00:00:00Z';
  const conditions = [{ type: 'Ready', status: 'True', lastTransitionTime: longAgo }];
  return { ...pod, status: { phase: 'Running', startTime: longAgo, conditions } };
}
