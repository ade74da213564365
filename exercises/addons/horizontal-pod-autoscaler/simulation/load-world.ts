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
import type { HorizontalPodAutoscalerParts } from '#exercise/addons/horizontal-pod-autoscaler';
import { type Choice, type Frame, offer, type SimulationRun } from '#simulation';
import { SmallCluster } from '#small-cluster';
import { drawLoad, type Look, mostPods } from './load-picture.ts';
import { tellLook } from './tell-look.ts';

/** What the simulation needs of this exercise's file. */
export interface ScalerPart {
  readonly HorizontalPodAutoscalerController: new (
    parts: HorizontalPodAutoscalerParts,
  ) => Controller;
}

const stepMs = 15_000;
/** What a Pod has, and what it should use of it, in thousandths of a core. */
const [perPod, wanted] = [1000, 500];
const labels = { app: 'web' };
const where = ['default', 'web'] as const;

/** The Deployment `web`, its Pods, their load, and the autoscaler. */
export class LoadWorld implements SimulationRun {
  readonly #part: ScalerPart;
  readonly #random: Random;
  readonly #cluster = new SmallCluster();
  #controller: Controller;
  /** What the clients want from all Pods together, in thousandths of a core. */
  #load = 400;
  #isMeasured = true;
  #looks: Look[] = [];
  #said = ['One Pod has a load of 400m, which is 0.4 cores. It should use 0.5 cores.'];

  constructor(part: ScalerPart, seed: number) {
    this.#part = part;
    this.#random = seededRandom(seed);
    this.#createObjects();
    this.#controller = this.#startController();
    this.#runPods();
    this.#runPods();
    this.#note();
  }

  step(): void {
    this.#cluster.clock.advance(stepMs);
    const told = this.#changeLoad();
    this.#runPods();
    const before = this.#replicas;
    const isStarting = this.#pods.some(({ status }) => status?.phase === 'Pending');
    this.#controller.sync('default/web');
    this.#note();
    this.#said = [...told, ...tellLook(before, this.#replicas, this.#scaler.status, isStarting)];
  }

  choices(): Choice[] {
    const off = this.#replicas === 0;
    return [
      offer('more', 'double the load', this.#load >= 4000 ? 'The load is high enough.' : ''),
      offer('none', 'stop the load', this.#load === 0 ? 'There is no load.' : ''),
      this.#isMeasured
        ? offer('stop-metrics', 'stop the metrics server')
        : offer('start-metrics', 'start the metrics server'),
      offer('crash', 'crash the autoscaler'),
      off ? offer('on', 'scale web to 1') : offer('off', 'scale web to 0'),
    ];
  }

  choose(id: string): void {
    this.#said = [this.#interfere(id)];
  }

  frame(): Frame {
    return { sentences: this.#said, picture: drawLoad(this.#looks, this.#load, this.#needed) };
  }

  #interfere(id: string): string {
    switch (id) {
      case 'more':
        this.#load = Math.max(500, 2 * this.#load);
        return `The load is now ${this.#load}m.`;
      case 'none':
        this.#load = 0;
        return 'The clients leave, and the load drops to zero.';
      case 'stop-metrics':
        this.#isMeasured = false;
        return 'The metrics server stops, so the usage of the Pods is unknown.';
      case 'start-metrics':
        this.#isMeasured = true;
        return 'The metrics server is back.';
      case 'crash':
        this.#controller = this.#startController();
        return 'The autoscaler crashes. A new one starts, with no memory of earlier recommendations.';
      default:
        this.#scale(id === 'on' ? 1 : 0);
        return `You scale web to ${this.#replicas}.`;
    }
  }

  #changeLoad(): string[] {
    if (this.#random.intn(8) > 0) return [];
    const load = [300, 900, 1800, 3200][this.#random.intn(4)]!;
    if (load === this.#load) return [];
    const verb = load > this.#load ? 'rises' : 'falls';
    this.#load = load;
    return [`The load ${verb} to ${load}m.`];
  }

  /** So many Pods would use half of what they have. */
  get #needed(): number {
    return Math.ceil(this.#load / wanted);
  }

  get #scaler(): Stored<HorizontalPodAutoscaler> {
    return this.#cluster.server.get('horizontalpodautoscalers', ...where);
  }

  get #replicas(): number {
    return this.#cluster.server.get('deployments', ...where).spec?.replicas ?? 0;
  }

  get #pods(): Stored<Pod>[] {
    return this.#cluster.server.list('pods').items;
  }

  #scale(replicas: number): void {
    const patch = { type: 'merge', patch: { spec: { replicas } } } as const;
    this.#cluster.server.patch('deployments', ...where, patch, 'scale');
  }

  #note(): void {
    this.#looks.push({ replicas: this.#replicas, needed: this.#needed });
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

  /** The load is shared. No Pod can use more than it has. */
  #measure() {
    const running = this.#pods.filter(({ status }) => status?.phase === 'Running');
    const cpu = `${Math.min(perPod, Math.floor(this.#load / running.length))}m`;
    return running
      .filter(() => this.#isMeasured)
      .map(({ metadata: { name } }) => ({
        metadata: { name },
        timestamp: formatTime(this.#cluster.clock.now()),
        window: '15s',
        containers: [{ name: 'web', usage: { cpu, memory: '10Mi' } }],
      }));
  }

  /** As many Pods as there should be. A new one needs a step to start. */
  #runPods(): void {
    const { server } = this.#cluster;
    const pods = this.#pods;
    for (const pod of pods)
      if (pod.status?.phase === 'Pending') server.updateStatus('pods', ready(pod));
    for (const { metadata } of pods.slice(this.#replicas))
      server.delete('pods', 'default', metadata.name, { gracePeriodSeconds: 0 });
    const resources = { requests: { cpu: `${perPod}m` } };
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
    const target = { type: 'Utilization', averageUtilization: (100 * wanted) / perPod };
    server.create('horizontalpodautoscalers', {
      metadata: { name: 'web' },
      spec: {
        scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' },
        minReplicas: 1,
        maxReplicas: mostPods,
        metrics: [{ type: 'Resource', resource: { name: 'cpu', target } }],
        behavior: { scaleDown: { stabilizationWindowSeconds: 60 } },
      },
    });
  }
}

function ready(pod: Stored<Pod>): Pod {
  const long = '2020-01-01T00:00:00Z';
  const conditions = [{ type: 'Ready', status: 'True', lastTransitionTime: long }];
  return { ...pod, status: { phase: 'Running', startTime: long, conditions } };
}
