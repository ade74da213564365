import { type Pod, type Random, type Stored, seededRandom } from 'course/kit';
import type { Choice, Frame, SimulationRun } from '#simulation';
import {
  FakeRuntime,
  type KubeletParts,
  postReports,
  SmallCluster,
  SmallKubelet,
} from '#small-cluster';
import { Interference } from './interference.ts';
import { Lifelines } from './lifelines.ts';
import { podPicture } from './pod-picture.ts';
import { isReady, statusNews } from './status-news.ts';
import { Programs, webPod } from './web-pod.ts';

/** A step goes on for so many seconds, unless something happens before. */
const longestStep = 10;
/** By chance something goes wrong after so many steps in which nothing happened. */
const calmSteps = 3;

/** A node with its kubelet and one Pod, and whatever the reader or chance does to it. */
export class NodeWorld implements SimulationRun {
  private readonly cluster = new SmallCluster();
  private readonly random: Random;
  private readonly programs: Programs;
  private readonly kubelet: SmallKubelet;
  private readonly interference: Interference;
  private lifelines = new Lifelines();
  private startsAt: ReadonlyMap<string, number> = new Map();
  private since: number;
  private calm = 0;
  /** Once the reader interferes, chance does no more. */
  private inHand = false;
  private said: string[];

  constructor(parts: KubeletParts, seed: number) {
    const { clock } = this.cluster;
    this.random = seededRandom(seed);
    this.programs = new Programs(this.random, () => clock.now());
    const runtime = new FakeRuntime(clock, (_pod, container) => this.programs.plan(container));
    this.kubelet = new SmallKubelet(parts, clock, runtime, (_pod, container, type) =>
      this.programs.answer(container, type),
    );
    this.interference = new Interference(this.cluster, runtime, this.programs);
    this.since = clock.now();
    this.said = [this.bind()];
  }

  step(): void {
    const told = this.pod ? this.misfortune() : [this.bind()];
    let seconds = 0;
    while (seconds === 0 || (told.length === 0 && seconds < longestStep)) {
      told.push(...this.second());
      seconds += 1;
    }
    this.calm = told.length === 0 ? this.calm + 1 : 0;
    const passed = seconds > 1 ? [`${seconds} seconds pass.`] : [];
    this.said = [...passed, ...(told.length > 0 ? told : [this.quiet()])];
  }

  choices(): Choice[] {
    return this.interference.choices();
  }

  choose(id: string): void {
    this.said = [this.interference.choose(id)];
    if (!this.inHand) this.said.push('From now on, there are no random failures.');
    this.inHand = true;
  }

  frame(): Frame {
    const { pod, since, programs, lifelines, startsAt } = this;
    const now = this.cluster.clock.now();
    return {
      sentences: this.said,
      picture: podPicture({ pod, now, since, programs, lifelines, startsAt }),
    };
  }

  private get pod(): Stored<Pod> | undefined {
    return this.cluster.server.list('pods').items[0];
  }

  private bind(): string {
    const { policy } = this.interference;
    this.cluster.server.place('pods', webPod(policy));
    this.since = this.cluster.clock.now();
    this.lifelines = new Lifelines();
    return `The Pod web is bound to n1, with restartPolicy ${policy}. Nothing is running yet.`;
  }

  /** One round of the kubelet, and what it changed. */
  private second(): string[] {
    const { cluster } = this;
    cluster.clock.advance(1000);
    const before = this.pod;
    const reports = this.kubelet.work(cluster.server.list('pods').items);
    postReports(cluster.server, reports);
    this.startsAt = reports[0]?.startsAt ?? new Map();
    const after = this.pod;
    if (after) this.lifelines.note(after);
    const events = reports.flatMap((report) => report.events.map(({ message }) => message));
    if (before && !after)
      return [...events, 'All of its containers have stopped, so the Pod is removed.'];
    return [...events, ...statusNews(before, after)];
  }

  private quiet(): string {
    const { phase } = this.pod?.status ?? {};
    if (phase === 'Succeeded' || phase === 'Failed')
      return `The Pod has ${phase.toLowerCase()}. It won't restart, so all you can do is delete it.`;
    if (this.startsAt.size > 0) return 'Nothing happens, because app has to wait.';
    return isReady(this.pod)
      ? 'Nothing happens, because the Pod is in its desired state.'
      : "Nothing happens. The Pod won't be Ready until a readiness probe succeeds.";
  }

  private misfortune(): string[] {
    if (this.inHand || this.calm < calmSteps) return [];
    if (this.programs.broken) return [this.interference.choose('repair')];
    return [this.interference.choose(this.random.intn(2) === 0 ? 'hang' : 'break')];
  }
}
