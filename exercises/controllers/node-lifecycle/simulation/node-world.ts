import { type Random, seededRandom } from 'course/kit';
import {
  type Choice,
  type Frame,
  joinClauses,
  joinWithAnd,
  plural,
  type SimulationRun,
  t,
} from '#simulation';
import { SmallCluster } from '#small-cluster';
import { listChoices, repairNode } from './choices.ts';
import { FakeKubelet } from './fake-kubelet.ts';
import { NodeControllers } from './node-controllers.ts';
import { drawNodes, secondsPerNode, type ZoneView } from './node-picture.ts';
import {
  formatTaint,
  getReadyStatus,
  groupByText,
  type NodePart,
  type TaintsPart,
  zoneOf,
} from './parts.ts';
import { Workloads, workloadNames } from './workloads.ts';

const stepMs = 10_000;
const hourMs = 3_600_000;
const zoneByNode = { n1: 'a', n2: 'a', n3: 'a', n4: 'a', n5: 'b', n6: 'b' } as const;
/**
 * A random node is disconnected after this many quiet steps, and reconnects 8 to 21 steps later.
 */
const quietStepsBeforeOutage = 2;

/**
 * Simulates six nodes in two zones that get cut off from the apiserver, at random or by the user.
 * One controller notices the missing heartbeats and taints the node, at a rate that depends on its
 * zone's health. A second evicts the Pods from tainted nodes.
 */
export class NodeWorld implements SimulationRun {
  private readonly cluster = new SmallCluster();
  private readonly random: Random;
  private readonly kubelets: readonly FakeKubelet[];
  private readonly workloads: Workloads;
  private readonly controllers: NodeControllers;
  private lastZones: readonly ZoneView[];
  private awaitingTaint: readonly string[] = [];
  private quietSteps = 0;
  private outageStepsLeft = 0;
  /** Set by the user's first choice. It turns off random outages. */
  private isManual = false;
  private narration: string[];

  constructor(
    private readonly part: NodePart,
    taints: TaintsPart,
    seed: number,
  ) {
    const { cluster } = this;
    this.random = seededRandom(seed);
    this.workloads = new Workloads(cluster, part, this.random);
    this.kubelets = Object.entries(zoneByNode).map(
      ([name, zone]) => new FakeKubelet(cluster, name, zone, name === 'n6' ? hourMs : 0),
    );
    for (const { name } of this.kubelets) this.workloads.placeAgent(name);
    this.workloads.reconcile();
    this.controllers = new NodeControllers(cluster, part, taints);
    this.lastZones = this.zones;
    this.tick();
    this.narration = [
      t(
        'Six nodes renew their Leases: n1 to n4 in zone a, n5 and n6 in zone b. The clock on n6 is an hour slow.',
      ),
      t('These Pods are ready: {workloads}, and an agent on each node.', {
        workloads: this.readiness,
      }),
    ];
  }

  step(): void {
    const outageMessages = this.isManual ? [] : this.runRandomOutage();
    const messages = this.tick();
    const silent = this.kubelets.filter(({ name }) => this.secondsSinceHeartbeat(name) > 0);
    const quiet = outageMessages.length + messages.length === 0;
    const heartbeatMessages =
      silent.length > 0 && (quiet || silent.some(({ name }) => this.isReady(name)))
        ? [this.describeSilence(silent)]
        : [];
    this.narration = [...outageMessages, ...heartbeatMessages, ...messages];
    if (this.narration.length === 0) this.narration.push(t('All six nodes renew their Leases.'));
  }

  choices(): Choice[] {
    return listChoices(this.kubelets, this.isTainted);
  }

  choose(id: string): void {
    this.narration = this.applyChoice(id);
    if (!this.isManual)
      this.narration.push(t('From now on, only you cut nodes off. None are lost at random.'));
    this.isManual = true;
  }

  frame(): Frame {
    const { zones } = this;
    const drawing = drawNodes({
      zones,
      workloads: this.readiness,
      nodes: this.cluster.server.list('nodes').items,
      pods: this.cluster.server.list('pods').items,
      secondsSinceHeartbeat: (node) => this.secondsSinceHeartbeat(node),
      secondsUntilEviction: (pod) => this.controllers.secondsUntilEviction(pod),
    });
    return { sentences: this.narration, ...drawing };
  }

  private describeSilence(silent: readonly FakeKubelet[]): string {
    const silences = groupByText(
      silent.map(({ name }) => [String(this.secondsSinceHeartbeat(name)), name]),
    ).map(([seconds, names]) =>
      t('heartbeat::from {nodes} for {seconds} s', { nodes: joinWithAnd(names), seconds }),
    );
    return t('There has been no heartbeat {silences}.', { silences: joinClauses(silences) });
  }

  private secondsSinceHeartbeat(name: string): number {
    const { lastHeartbeatAt } = this.kubelet(name);
    return (this.cluster.clock.now() - lastHeartbeatAt) / 1000;
  }

  /**
   * Checks whether a node is still marked Ready, which it stays for a while after its heartbeats
   * stop.
   */
  private isReady(name: string): boolean {
    return getReadyStatus(this.cluster.server.get('nodes', '', name)) === 'True';
  }

  private get readiness(): string {
    return joinClauses(workloadNames.map((kind) => this.workloads.formatReadiness(kind)));
  }

  /** The health of each zone, as computed by the exercise's code. */
  private get zones(): ZoneView[] {
    const nodes = this.cluster.server.list('nodes').items;
    const rates = this.part.evictionRates(nodes);
    return ['a', 'b'].map((name) => ({
      name,
      state: this.part.zoneState(nodes.filter((node) => zoneOf(node) === name).map(getReadyStatus)),
      rate: rates[`/${name}`] ?? 0,
    }));
  }

  private get isTainted(): boolean {
    return Boolean(
      this.cluster.server
        .get('nodes', '', repairNode)
        .spec?.taints?.some(({ key }) => key === 'repair'),
    );
  }

  private kubelet(name: string): FakeKubelet {
    return this.kubelets.find((each) => each.name === name)!;
  }

  /**
   * Advances ten seconds: the kubelets sync, then the controllers, then the ReplicaSets and the
   * scheduler.
   */
  private tick(): string[] {
    this.cluster.clock.advance(stepMs);
    const messages = this.kubelets.flatMap((kubelet) => kubelet.sync());
    messages.push(...this.controllers.sync());
    return [
      ...messages,
      ...this.describeAwaitingTaint(),
      ...this.describeZoneChanges(),
      ...this.workloads.reconcile(),
    ];
  }

  /** Describes the nodes that have just started to wait for their NoExecute taint. */
  private describeAwaitingTaint(): string[] {
    const before = this.awaitingTaint;
    this.awaitingTaint = this.cluster.server
      .list('nodes')
      .items.filter(
        (node) =>
          getReadyStatus(node) === 'Unknown' &&
          !node.spec?.taints?.some((taint) => formatTaint(taint) === 'unreachable:NoExecute'),
      )
      .map(({ metadata }) => metadata.name);
    const names = this.awaitingTaint.filter((name) => !before.includes(name));
    if (names.length === 0) return [];
    return [
      plural(
        '{nodes} has to wait for the taint unreachable:NoExecute.',
        '{nodes} have to wait for the taint unreachable:NoExecute.',
        names.length,
        { nodes: joinWithAnd(names) },
      ),
    ];
  }

  private describeZoneChanges(): string[] {
    const before = this.lastZones;
    this.lastZones = this.zones;
    return this.lastZones
      .filter(({ state, rate }, i) => state !== before[i]!.state || rate !== before[i]!.rate)
      .map(({ name, state, rate }) =>
        rate === 0
          ? t('Zone {name} is in state {state}: no node can get a NoExecute taint.', {
              name,
              state,
            })
          : t(
              'Zone {name} is in state {state}: one node per {seconds} s can get a NoExecute taint.',
              { name, state, seconds: secondsPerNode(rate) },
            ),
      );
  }

  private runRandomOutage(): string[] {
    const disconnected = this.kubelets.find((each) => each.isDisconnected);
    if (disconnected) {
      this.outageStepsLeft -= 1;
      return this.outageStepsLeft > 0 ? [] : this.reconnect([disconnected]);
    }
    this.quietSteps += 1;
    if (this.quietSteps < quietStepsBeforeOutage) return [];
    this.quietSteps = 0;
    this.outageStepsLeft = 8 + this.random.intn(14);
    return this.disconnect([this.kubelets[this.random.intn(this.kubelets.length)]!]);
  }

  private applyChoice(id: string): string[] {
    const [verb, target] = id.split('-') as [string, string?];
    if (verb === 'taint' || verb === 'untaint') return [this.setRepairTaint(verb === 'taint')];
    const chosen = target === 'all' ? this.kubelets : [this.kubelet(target!)];
    return verb === 'cut'
      ? this.disconnect(chosen.filter(({ isDisconnected }) => !isDisconnected))
      : this.reconnect(chosen.filter(({ isDisconnected }) => isDisconnected));
  }

  private disconnect(chosen: readonly FakeKubelet[]): string[] {
    for (const kubelet of chosen) kubelet.isDisconnected = true;
    const nodes = joinWithAnd(chosen.map(({ name }) => name));
    return [
      plural(
        '{nodes} is cut off, so its kubelet cannot reach the apiserver. Its containers keep running.',
        '{nodes} are cut off, so their kubelets cannot reach the apiserver. Their containers keep running.',
        chosen.length,
        { nodes },
      ),
    ];
  }

  private reconnect(chosen: readonly FakeKubelet[]): string[] {
    for (const kubelet of chosen) kubelet.isDisconnected = false;
    const nodes = joinWithAnd(chosen.map(({ name }) => name));
    return [
      plural('{nodes} is connected again.', '{nodes} are connected again.', chosen.length, {
        nodes,
      }),
    ];
  }

  private setRepairTaint(isTainted: boolean): string {
    const node = this.cluster.server.get('nodes', '', repairNode);
    const others = (node.spec?.taints ?? []).filter(({ key }) => key !== 'repair');
    const taints = isTainted ? [...others, { key: 'repair', effect: 'NoExecute' }] : others;
    this.cluster.server.update('nodes', { ...node, spec: { ...node.spec, taints } });
    return isTainted
      ? t('You taint {node} with repair:NoExecute.', { node: repairNode })
      : t('You remove the repair:NoExecute taint from {node}.', { node: repairNode });
  }
}
