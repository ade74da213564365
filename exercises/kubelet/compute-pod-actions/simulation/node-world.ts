import { isPodReady, type Pod, type Random, type Stored, seededRandom } from 'course/kit';
import { type Choice, type Frame, type SimulationRun, t } from '#simulation';
import {
  FakeRuntime,
  type KubeletParts,
  PodWorkers,
  postReports,
  SmallCluster,
} from '#small-cluster';
import { ContainerTimelines } from './container-timelines.ts';
import { describeStatusChanges } from './describe-status-changes.ts';
import { drawPod } from './draw-pod.ts';
import { FaultInjector } from './fault-injector.ts';
import { buildPodPanels } from './pod-panels.ts';
import { createWebPod, FakeProcesses } from './web-pod.ts';

/** A step ends after this many seconds if nothing happens sooner. */
const maxStepSeconds = 10;
/** A random fault is injected after this many uneventful steps. */
const idleStepsBeforeFault = 3;

/**
 * A simulated node with a kubelet and one Pod, which the user or random faults can disrupt. Each
 * step runs the kubelet once per simulated second until there is something to narrate.
 */
export class NodeWorld implements SimulationRun {
  private readonly cluster = new SmallCluster();
  private readonly random: Random;
  private readonly processes: FakeProcesses;
  private readonly kubelet: PodWorkers;
  private readonly faults: FaultInjector;
  private timelines = new ContainerTimelines();
  private startsAt: ReadonlyMap<string, number> = new Map();
  private boundAt: number;
  private idleSteps = 0;
  /** Set once the user makes a choice, which turns off random faults. */
  private isManual = false;
  private hasFailedAtRandom = false;
  private narration: string[];

  constructor(parts: KubeletParts, seed: number) {
    const { clock } = this.cluster;
    this.random = seededRandom(seed);
    this.processes = new FakeProcesses(this.random, () => clock.now());
    const runtime = new FakeRuntime(clock, (_pod, container) => this.processes.plan(container));
    this.kubelet = new PodWorkers(parts, clock, runtime, (_pod, container, type) =>
      this.processes.probe(container, type),
    );
    this.faults = new FaultInjector(this.cluster, runtime, this.processes);
    this.boundAt = clock.now();
    this.narration = [this.bindPod()];
  }

  step(): void {
    const messages = this.pod ? this.injectRandomFault() : [this.bindPod()];
    let seconds = 0;
    while (seconds === 0 || (messages.length === 0 && seconds < maxStepSeconds)) {
      messages.push(...this.runOneSecond());
      seconds += 1;
    }
    this.idleSteps = messages.length === 0 ? this.idleSteps + 1 : 0;
    const passed = seconds > 1 ? [t('{seconds} seconds pass.', { seconds })] : [];
    this.narration = [...passed, ...(messages.length > 0 ? messages : [this.describeIdle()])];
  }

  choices(): Choice[] {
    return this.faults.choices();
  }

  choose(id: string): void {
    this.narration = [this.faults.choose(id)];
    if (!this.isManual && this.hasFailedAtRandom)
      this.narration.push(t('From now on, there are no random failures.'));
    this.isManual = true;
  }

  frame(): Frame {
    const { pod, boundAt, processes, timelines, startsAt } = this;
    const now = this.cluster.clock.now();
    const view = { pod, now, boundAt, processes, timelines, startsAt };
    return { sentences: this.narration, picture: drawPod(view), panels: buildPodPanels(view) };
  }

  private get pod(): Stored<Pod> | undefined {
    return this.cluster.server.list('pods').items[0];
  }

  private bindPod(): string {
    const { policy } = this.faults;
    this.cluster.server.place('pods', createWebPod(policy));
    this.boundAt = this.cluster.clock.now();
    this.timelines = new ContainerTimelines();
    return t('The Pod web is bound to n1, with restartPolicy {policy}. Nothing is running yet.', {
      policy,
    });
  }

  /** Advances the clock by a second, runs the kubelet once, and describes what changed. */
  private runOneSecond(): string[] {
    const { cluster } = this;
    cluster.clock.advance(1000);
    const before = this.pod;
    const reports = this.kubelet.work(cluster.server.list('pods').items);
    postReports(cluster.server, reports);
    this.startsAt = reports[0]?.startsAt ?? new Map();
    const after = this.pod;
    if (after) this.timelines.record(after);
    const events = reports.flatMap((report) => report.events.map(({ message }) => message));
    if (before && !after)
      return [...events, t('All of its containers have stopped, so the Pod is removed.')];
    return [...events, ...describeStatusChanges(before, after)];
  }

  private describeIdle(): string {
    const { phase } = this.pod?.status ?? {};
    if (phase === 'Succeeded')
      return t("The Pod has succeeded. It won't restart, so all you can do is delete it.");
    if (phase === 'Failed')
      return t("The Pod has failed. It won't restart, so all you can do is delete it.");
    if (this.startsAt.size > 0) return t('Nothing happens, because app has to wait.');
    return this.pod && isPodReady(this.pod)
      ? t('Nothing happens, because the Pod is in its desired state.')
      : t("Nothing happens. The Pod won't be Ready until a readiness probe succeeds.");
  }

  private injectRandomFault(): string[] {
    if (this.isManual || this.idleSteps < idleStepsBeforeFault) return [];
    this.hasFailedAtRandom = true;
    if (this.processes.isMisconfigured) return [this.faults.choose('repair')];
    return [this.faults.choose(this.random.intn(2) === 0 ? 'hang' : 'break')];
  }
}
