import {
  isPodReady,
  type Pod,
  type Random,
  type StatefulSet,
  type Stored,
  seededRandom,
} from 'course/kit';
import { type Choice, type Frame, plural, type SimulationRun, t } from '#simulation';
import { SmallCluster, StatefulSetController, syncKey, type Write, WriteLog } from '#small-cluster';
import { listChoices } from './choices.ts';
import { drawDatabase } from './database-picture.ts';
import { disconnectableOrdinal, FakeNodes } from './fake-nodes.ts';
import { podName, type StatefulSetPart, versionOf } from './part.ts';

const stepMs = 10_000;
/** A Pod fails after this many steps in which nothing happens. */
const quietStepsBeforeFailure = 2;
/** A safety limit, higher than the number of syncs that any change needs. */
const maxSyncs = 50;

/**
 * Simulates the StatefulSet `db` with its controller, nodes and disks. In each step, the nodes
 * advance their Pods, a Pod may fail at random, and the controller reacts. Running Pods write rows
 * to their disks, which shows that the data outlives the Pod.
 */
export class DatabaseWorld implements SimulationRun {
  readonly #cluster = new SmallCluster();
  readonly #log = new WriteLog(this.#cluster.server, () => this.#cluster.server.revision);
  readonly #queue = this.#cluster.queue();
  readonly #nodes = new FakeNodes(this.#cluster);
  readonly #controller: StatefulSetController;
  readonly #random: Random;
  #quietSteps = 0;
  /** Set by the user's first choice. It turns off random failures. */
  #isManual = false;
  #narration: string[];

  constructor(planner: StatefulSetPart, seed: number) {
    this.#random = seededRandom(seed);
    this.#cluster.server.create('statefulsets', createDatabase());
    this.#controller = new StatefulSetController({
      queue: this.#queue,
      clock: this.#cluster.clock,
      planner,
      client: this.#log.clientOf('controller'),
      events: { event: () => {} },
      statefulSets: this.#cluster.informer('statefulsets'),
      pods: this.#cluster.informer('pods'),
    });
    this.#narration = [
      t('You create the StatefulSet db, which wants 3 Pods.'),
      ...this.#runController(),
    ];
  }

  step(): void {
    this.#cluster.clock.advance(stepMs);
    const messages = [...this.#nodes.tick(), ...this.#failRandomPod(), ...this.#runController()];
    this.#quietSteps = messages.length > 0 ? 0 : this.#quietSteps + 1;
    this.#narration = messages.length > 0 ? messages : [this.#describeIdle()];
  }

  choices(): Choice[] {
    const { pods, set } = this.#view;
    return listChoices(pods, set, this.#nodes.isDisconnected);
  }

  choose(id: string): void {
    const notice = this.#isManual ? [] : [t("From now on, Pods won't fail at random.")];
    this.#isManual = true;
    this.#narration = [this.#applyChoice(id), ...this.#runController(), ...notice];
  }

  frame(): Frame {
    const { pods, set } = this.#view;
    const claims = this.#cluster.server.list('persistentvolumeclaims').items;
    const disks = claims.map(({ metadata }) => Number(metadata.name.replace('disk-db-', '')));
    const rows = new Map(disks.sort().map((ordinal) => [ordinal, this.#nodes.countRows(ordinal)]));
    const drawing = drawDatabase({ pods, set, rows, isDisconnected: this.#nodes.isDisconnected });
    return { sentences: this.#narration, ...drawing };
  }

  get #view(): { readonly pods: readonly Stored<Pod>[]; readonly set: Stored<StatefulSet> } {
    const { server } = this.#cluster;
    return { pods: server.list('pods').items, set: server.get('statefulsets', 'default', 'db') };
  }

  /** Runs the controller until its queue is empty, and describes its writes. */
  #runController(): string[] {
    this.#log.takeWrites();
    for (let sync = 0; sync < maxSyncs; sync++) {
      this.#cluster.deliver();
      const key = this.#queue.get();
      if (key === undefined) break;
      syncKey(this.#controller, this.#queue, key);
    }
    return this.#log.takeWrites().flatMap(describeWrite);
  }

  #failRandomPod(): string[] {
    const ready = this.#view.pods.filter(isPodReady);
    if (this.#isManual || this.#quietSteps < quietStepsBeforeFailure || ready.length === 0)
      return [];
    const pod = ready[this.#random.intn(ready.length)]!;
    this.#nodes.fail(pod);
    return [t('database::{name} fails.', { name: pod.metadata.name })];
  }

  #applyChoice(id: string): string {
    const { server } = this.#cluster;
    if (id === 'cut' || id === 'join') {
      this.#nodes.setDisconnected(id === 'cut');
      const name = podName(disconnectableOrdinal);
      return id === 'cut'
        ? t(
            "The node of {name} is disconnected. Its Pod is still running, but its kubelet can't report.",
            { name },
          )
        : t('The node of {name} is reconnected.', { name });
    }
    if (id.startsWith('delete-')) {
      const name = podName(Number(id.replace('delete-', '')));
      server.delete('pods', 'default', name);
      return t('You delete {name}. It gets some time to shut down.', { name });
    }
    return this.#edit(id);
  }

  #edit(id: string): string {
    const { set } = this.#view;
    const { replicas = 0, template } = set.spec!;
    const nextVersion = `v${Number(versionOf(template).slice(1)) + 1}`;
    const newReplicas = { more: replicas + 1, fewer: replicas - 1 }[id] ?? replicas;
    const change =
      id === 'image' ? { template: createTemplate(nextVersion) } : { replicas: newReplicas };
    this.#cluster.server.update('statefulsets', { ...set, spec: { ...set.spec!, ...change } });
    return id === 'image'
      ? t('database::You change the image to {version}.', { version: nextVersion })
      : plural(
          'database::You scale to {count} Pod.',
          'database::You scale to {count} Pods.',
          newReplicas,
        );
  }

  #describeIdle(): string {
    const { pods } = this.#view;
    const terminating = pods.find(({ metadata }) => metadata.deletionTimestamp);
    return terminating
      ? t('{name} is still running and writing to its disk, so no other Pod can take its name.', {
          name: terminating.metadata.name,
        })
      : t('Nothing changes. Each running Pod writes one row.');
  }
}

function createDatabase(): StatefulSet {
  const claim = { metadata: { name: 'disk' }, spec: { accessModes: ['ReadWriteOnce'] } };
  const selector = { matchLabels: { app: 'db' } };
  const spec = { serviceName: 'db', replicas: 3, selector, volumeClaimTemplates: [claim] };
  return { metadata: { name: 'db' }, spec: { ...spec, template: createTemplate('v1') } };
}

function createTemplate(version: string) {
  const containers = [{ name: 'main', image: `db:${version}` }];
  return { metadata: { labels: { app: 'db' } }, spec: { containers } };
}

function describeWrite({ verb, resource, after, before }: Write): string[] {
  const name = (after ?? before)?.metadata?.name ?? '';
  if (resource === 'persistentvolumeclaims')
    return [
      t('The controller requests a new disk for {name}.', { name: name.replace('disk-', '') }),
    ];
  if (resource !== 'pods') return [];
  return verb === 'create'
    ? [
        t('The controller creates {name} with image {version}.', {
          name,
          version: versionOf(after as Pod),
        }),
      ]
    : [t('database::The controller deletes {name}.', { name })];
}
