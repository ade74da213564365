import { type Controller, type Pod, type Stored, seededRandom } from 'course/kit';
import {
  type Choice,
  createChoice,
  type Frame,
  joinSentences,
  msg,
  nextAfter,
  type SimulationRun,
  showCluster,
  t,
} from '#simulation';
import { syncKey } from '#small-cluster';
import { describeSync, type Sync } from './describe-sync.ts';
import { drawReplicaSet, type Turn } from './replicaset-picture.ts';
import { VisibleExpectations } from './visible-expectations.ts';
import { appOf, WebCluster } from './web-cluster.ts';

/** The exercise's module. */
export type ReplicaSetPart = typeof import('#exercise/controllers/replicaset');

const stepMs = 1000;
const replicaCounts = [3, 6] as const;
/** The user can act on the three oldest Pods. A choice's id ends in the Pod's position. */
const slots = [1, 2, 3];
const eventMessages = {
  ADDED: msg('The cache learns about the new Pod {name}.'),
  MODIFIED: msg('The cache learns that {name} has changed.'),
  DELETED: msg('The cache learns that {name} is gone.'),
};

/**
 * Runs the exercise's controller on the ReplicaSet `web`. Its cache gets only one event per step,
 * so it's stale whenever several Pods change at once. Until the user makes a choice, a colleague
 * demonstrates some.
 */
export class ReplicaSetWorld implements SimulationRun {
  readonly #cluster = new WebCluster(replicaCounts[0]);
  readonly #queue = this.#cluster.queue();
  readonly #expectations = new VisibleExpectations(this.#cluster.clock);
  readonly #controller: Controller;
  /** The ids of the colleague's remaining choices. */
  #demo: string[];
  #isSettled = false;
  #turn: Turn = { pods: [], cached: [] };
  #narration: string[];

  constructor(part: ReplicaSetPart, seed: number) {
    const cluster = this.#cluster;
    this.#controller = new part.ReplicaSetController({
      client: cluster.client,
      replicaSets: cluster.informer('replicasets'),
      pods: cluster.cache,
      queue: this.#queue,
      expectations: this.#expectations,
      clock: cluster.clock,
      events: { event: () => {} },
      burstReplicas: 500,
    });
    // One step creates the first Pods, and each takes another to reach the cache.
    for (let step = 0; step <= replicaCounts[0]; step++) this.#advance();
    this.#beginTurn();
    const slot = slots[seededRandom(seed).intn(slots.length)];
    this.#demo = [`delete-${slot}`, 'scale', 'scale', 'relabel-1', 'relabel-1'];
    this.#narration = [
      t('The ReplicaSet web wants {desired} Pods with the label app=web, and has {actual}.', {
        desired: this.#desired,
        actual: cluster.pods.length,
      }),
      t('Its controller sees them through a cache, which every change takes a while to reach.'),
    ];
  }

  step(): void {
    const id = this.#isSettled && this.#demo.shift();
    this.#beginTurn();
    this.#narration = id ? [t('A colleague steps in.'), this.#apply(id)] : this.#advance();
  }

  choices(): Choice[] {
    const { pods } = this.#cluster;
    const replicas = nextAfter(replicaCounts, this.#desired);
    const { isOn } = this.#expectations;
    return [
      createChoice('scale', t('replicaset::scale to {replicas}', { replicas })),
      createChoice('expectations', isOn ? t('turn expectations off') : t('turn expectations on')),
      ...slots.flatMap((slot) => listPodChoices(slot, pods[slot - 1])),
    ];
  }

  choose(id: string): void {
    this.#demo = [];
    this.#beginTurn();
    this.#narration = [this.#apply(id)];
  }

  frame(): Frame {
    return {
      sentences: this.#narration,
      ...(this.#turn.sync?.writes.length && { part: 'controllers/replicaset' }),
      ...showCluster(drawReplicaSet(this.#cluster, this.#expectations, this.#turn)),
    };
  }

  get #desired(): number {
    return this.#cluster.replicaSet.spec!.replicas!;
  }

  #beginTurn(): void {
    this.#turn = { pods: this.#cluster.pods, cached: this.#cluster.cache.list() };
  }

  /** Delivers one event to the cache, and syncs the ReplicaSet if its key is in the queue. */
  #advance(): string[] {
    this.#cluster.clock.advance(stepMs);
    this.#cluster.deliver('replicasets');
    const event = this.#cluster.deliverNext();
    const key = this.#queue.get();
    if (key !== undefined) this.#turn.sync = this.#sync(key);
    this.#isSettled = this.#cluster.inTransit.length === 0;
    const { sync } = this.#turn;
    return [
      ...(event ? [t(eventMessages[event.type], { name: event.object.metadata.name })] : []),
      sync ? joinSentences(describeSync(sync)) : t('The controller has nothing to do.'),
    ];
  }

  #sync(key: string): Sync {
    const isExpecting = !this.#expectations.satisfied(key);
    const error = syncKey(this.#controller, this.#queue, key);
    const writes = this.#cluster.log.takeWrites().filter(({ resource }) => resource === 'pods');
    // The learner's controller may act even though it should wait.
    const wasWaiting = isExpecting && writes.every(({ verb }) => verb === 'patch');
    const counted = this.#cluster.replicaSet.status?.replicas ?? 0;
    return { counted, desired: this.#desired, wasWaiting, writes, error };
  }

  #apply(id: string): string {
    this.#isSettled = false;
    if (id === 'scale') return this.#scale(nextAfter(replicaCounts, this.#desired));
    if (id === 'expectations') return this.#toggleExpectations();
    const [verb, slot] = id.split('-');
    const pod = this.#cluster.pods[Number(slot) - 1];
    // A broken controller may not have created the Pod that the colleague goes for.
    if (!pod) return t("There aren't enough Pods.");
    return verb === 'delete' ? this.#delete(pod) : this.#relabel(pod);
  }

  #scale(replicas: number): string {
    const { server, replicaSet } = this.#cluster;
    server.update('replicasets', { ...replicaSet, spec: { ...replicaSet.spec!, replicas } });
    return t('The ReplicaSet now wants {replicas} Pods.', { replicas });
  }

  #toggleExpectations(): string {
    this.#expectations.isOn = !this.#expectations.isOn;
    return this.#expectations.isOn
      ? t('The controller remembers its requests again, and waits for the cache to show them.')
      : t('The controller now forgets its requests, and trusts whatever is in its cache.');
  }

  #delete({ metadata: { name } }: Stored<Pod>): string {
    this.#cluster.server.delete('pods', 'default', name);
    return t("{name} is deleted. The cache doesn't show that yet.", { name });
  }

  #relabel(pod: Stored<Pod>): string {
    const { name } = pod.metadata;
    const app = nextApp(pod);
    const metadata = { ...pod.metadata, labels: { app } };
    this.#cluster.server.update('pods', { ...pod, metadata });
    return t("{name} now has the label app={app}. The cache doesn't show that yet.", { name, app });
  }
}

function listPodChoices(slot: number, pod: Stored<Pod> | undefined): Choice[] {
  const deleteId = `delete-${slot}`;
  const relabelId = `relabel-${slot}`;
  if (!pod) {
    const why = t("There aren't enough Pods.");
    return [
      createChoice(deleteId, t('replicaset::delete a Pod'), why),
      createChoice(relabelId, t('relabel a Pod'), why),
    ];
  }
  const { name } = pod.metadata;
  return [
    createChoice(deleteId, t('replicaset::delete {pods}', { pods: name })),
    createChoice(relabelId, t('relabel {name} as app={app}', { name, app: nextApp(pod) })),
  ].map((choice) => ({ ...choice, target: name }));
}

function nextApp(pod: Pod): string {
  return nextAfter(['web', 'sick'], appOf(pod));
}
