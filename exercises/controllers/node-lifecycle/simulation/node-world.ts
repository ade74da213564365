import { type Random, seededRandom } from 'course/kit';
import { type Choice, type Frame, listNames, type SimulationRun } from '#simulation';
import { SmallCluster } from '#small-cluster';
import { FakeKubelet } from './fake-kubelet.ts';
import { NodeControllers } from './node-controllers.ts';
import { drawNodes, formatRate, type ZoneView } from './node-picture.ts';
import { byText, type NodePart, readyOf, type TaintsPart, taintName, zoneOf } from './parts.ts';
import { readerChoices, repaired } from './reader-choices.ts';
import { Workloads, workloadNames } from './workloads.ts';

const stepMs = 10_000;
const hourMs = 3_600_000;
const zones = { n1: 'a', n2: 'a', n3: 'a', n4: 'a', n5: 'b', n6: 'b' } as const;
/** By chance the next node falls silent after so many steps, and is back after 8 to 21. */
const calmSteps = 2;

/** Nodes, what runs on them, and the two controllers that watch over them. */
export class NodeWorld implements SimulationRun {
  private readonly cluster = new SmallCluster();
  private readonly random: Random;
  private readonly kubelets: readonly FakeKubelet[];
  private readonly workloads: Workloads;
  private readonly controllers: NodeControllers;
  private judged: readonly ZoneView[];
  private waiting: readonly string[] = [];
  private calm = 0;
  private silentSteps = 0;
  /** Once the reader interferes, chance does no more. */
  private inHand = false;
  private said: string[];

  constructor(
    private readonly part: NodePart,
    taints: TaintsPart,
    seed: number,
  ) {
    const { cluster } = this;
    this.random = seededRandom(seed);
    this.workloads = new Workloads(cluster, part, this.random);
    this.kubelets = Object.entries(zones).map(
      ([name, zone]) => new FakeKubelet(cluster, name, zone, name === 'n6' ? hourMs : 0),
    );
    for (const { name } of this.kubelets) this.workloads.placeAgent(name);
    this.workloads.fill();
    this.controllers = new NodeControllers(cluster, part, taints);
    this.judged = this.zones;
    this.pass();
    this.said = [
      'Six nodes renew their Leases: n1 to n4 in zone a, n5 and n6 in zone b. The clock on n6 is an hour slow.',
      `These Pods are ready: ${this.readiness}, and an agent on each node.`,
    ];
  }

  step(): void {
    const chance = this.inHand ? [] : this.misfortune();
    const news = this.pass();
    const silent = this.kubelets.filter(({ name }) => this.silence(name) > 0);
    const waits = byText(silent.map(({ name }) => [`for ${this.silence(name)} s`, name]));
    const quiet = chance.length + news.length === 0;
    const told =
      waits.length > 0 && (quiet || silent.some(({ name }) => this.isReady(name)))
        ? [
            `There has been no heartbeat ${waits.map(([time, names]) => `from ${listNames(names)} ${time}`).join(', ')}.`,
          ]
        : [];
    this.said = [...chance, ...told, ...news];
    if (this.said.length === 0) this.said.push('All six nodes renew their Leases.');
  }

  choices(): Choice[] {
    return readerChoices(this.kubelets, this.isTainted);
  }

  choose(id: string): void {
    this.said = this.interfere(id);
    if (!this.inHand)
      this.said.push('From now on, only you cut nodes off. None are lost at random.');
    this.inHand = true;
  }

  frame(): Frame {
    const { zones } = this;
    const picture = drawNodes({
      zones,
      workloads: this.readiness,
      nodes: this.cluster.server.list('nodes').items,
      pods: this.cluster.server.list('pods').items,
      secondsSinceHeartbeat: (node) => this.silence(node),
      secondsUntilEviction: (pod) => this.controllers.secondsUntilEviction(pod),
    });
    return { sentences: this.said, picture };
  }

  /** For how many seconds nothing was heard of a node. */
  private silence(name: string): number {
    const { lastHeartbeatAt } = this.kubelet(name);
    return (this.cluster.clock.now() - lastHeartbeatAt) / 1000;
  }

  /** Whether the controllers have not yet drawn the conclusion from a node's silence. */
  private isReady(name: string): boolean {
    return readyOf(this.cluster.server.get('nodes', '', name)) === 'True';
  }

  private get readiness(): string {
    return workloadNames.map((kind) => `${kind} ${this.workloads.readiness(kind)}`).join(', ');
  }

  /** The zones as the part judges them. */
  private get zones(): ZoneView[] {
    const nodes = this.cluster.server.list('nodes').items;
    const rates = this.part.evictionRates(nodes);
    return ['a', 'b'].map((name) => ({
      name,
      state: this.part.zoneState(nodes.filter((node) => zoneOf(node) === name).map(readyOf)),
      rate: rates[`/${name}`] ?? 0,
    }));
  }

  private get isTainted(): boolean {
    return Boolean(
      this.cluster.server
        .get('nodes', '', repaired)
        .spec?.taints?.some(({ key }) => key === 'repair'),
    );
  }

  private kubelet(name: string): FakeKubelet {
    return this.kubelets.find((each) => each.name === name)!;
  }

  /** Ten seconds: kubelets work, then the controllers, then ReplicaSets and the scheduler. */
  private pass(): string[] {
    this.cluster.clock.advance(stepMs);
    const told = this.kubelets.flatMap((kubelet) => kubelet.sync());
    told.push(...this.controllers.sync());
    return [...told, ...this.waitingNews(), ...this.zoneNews(), ...this.workloads.fill()];
  }

  /** Nodes that are lost and have no NoExecute taint yet. */
  private waitingNews(): string[] {
    const before = this.waiting;
    this.waiting = this.cluster.server
      .list('nodes')
      .items.filter(
        (node) =>
          readyOf(node) === 'Unknown' &&
          !node.spec?.taints?.some((taint) => taintName(taint) === 'unreachable:NoExecute'),
      )
      .map(({ metadata }) => metadata.name);
    const names = this.waiting.filter((name) => !before.includes(name));
    const verb = names.length === 1 ? 'has' : 'have';
    return names.length === 0
      ? []
      : [`${listNames(names)} ${verb} to wait for the taint unreachable:NoExecute.`];
  }

  private zoneNews(): string[] {
    const before = this.judged;
    this.judged = this.zones;
    return this.judged
      .filter(({ state, rate }, i) => state !== before[i]!.state || rate !== before[i]!.rate)
      .map(
        ({ name, state, rate }) =>
          `Zone ${name} is in state ${state}: ${formatRate(rate)} can get a NoExecute taint.`,
      );
  }

  private misfortune(): string[] {
    const cut = this.kubelets.find((each) => each.isDisconnected);
    if (cut) {
      this.silentSteps -= 1;
      return this.silentSteps > 0 ? [] : this.join([cut]);
    }
    this.calm += 1;
    if (this.calm < calmSteps) return [];
    this.calm = 0;
    this.silentSteps = 8 + this.random.intn(14);
    return this.cut([this.kubelets[this.random.intn(this.kubelets.length)]!]);
  }

  private interfere(id: string): string[] {
    const [verb, which] = id.split('-') as [string, string?];
    if (verb === 'taint' || verb === 'untaint') return [this.taint(verb === 'taint')];
    const chosen = which === 'all' ? this.kubelets : [this.kubelet(which!)];
    return verb === 'cut'
      ? this.cut(chosen.filter(({ isDisconnected }) => !isDisconnected))
      : this.join(chosen.filter(({ isDisconnected }) => isDisconnected));
  }

  private cut(chosen: readonly FakeKubelet[]): string[] {
    for (const kubelet of chosen) kubelet.isDisconnected = true;
    const names = listNames(chosen.map(({ name }) => name));
    return chosen.length === 1
      ? [
          `${names} is cut off, so its kubelet cannot reach the apiserver. Its containers keep running.`,
        ]
      : [
          `${names} are cut off, so their kubelets cannot reach the apiserver. Their containers keep running.`,
        ];
  }

  private join(chosen: readonly FakeKubelet[]): string[] {
    for (const kubelet of chosen) kubelet.isDisconnected = false;
    const names = listNames(chosen.map(({ name }) => name));
    return [`${names} ${chosen.length === 1 ? 'is' : 'are'} connected again.`];
  }

  private taint(on: boolean): string {
    const node = this.cluster.server.get('nodes', '', repaired);
    const others = (node.spec?.taints ?? []).filter(({ key }) => key !== 'repair');
    const taints = on ? [...others, { key: 'repair', effect: 'NoExecute' }] : others;
    this.cluster.server.update('nodes', { ...node, spec: { ...node.spec, taints } });
    return on
      ? `You taint ${repaired} with repair:NoExecute.`
      : `You remove the repair:NoExecute taint from ${repaired}.`;
  }
}
