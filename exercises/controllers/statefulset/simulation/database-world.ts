import {
  isPodReady,
  type Pod,
  type Random,
  type StatefulSet,
  type Stored,
  seededRandom,
} from 'course/kit';
import { type Choice, countNoun, type Frame, type SimulationRun } from '#simulation';
import { SmallCluster, StatefulSetController, syncKey, type Write, WriteLog } from '#small-cluster';
import { databasePicture } from './database-picture.ts';
import { Nodes, remote } from './nodes.ts';
import { podName, type StatefulSetPart, versionOf } from './part.ts';
import { readerChoices } from './reader-choices.ts';

const stepMs = 10_000;
/** After so many steps in which nothing happens, a Pod fails. */
const calmSteps = 2;
/** More syncs than any change needs. */
const mostSyncs = 50;

/** The StatefulSet `db`, its controller, its nodes and its disks. */
export class DatabaseWorld implements SimulationRun {
  readonly #cluster = new SmallCluster();
  readonly #log = new WriteLog(this.#cluster.server, () => this.#cluster.server.revision);
  readonly #queue = this.#cluster.queue();
  readonly #nodes = new Nodes(this.#cluster);
  readonly #controller: StatefulSetController;
  readonly #random: Random;
  #calm = 0;
  /** Once the reader interferes, no Pod fails by chance. */
  #isInHand = false;
  #said: string[];

  constructor(planner: StatefulSetPart, seed: number) {
    this.#random = seededRandom(seed);
    this.#cluster.server.create('statefulsets', makeDatabase());
    this.#controller = new StatefulSetController({
      queue: this.#queue,
      clock: this.#cluster.clock,
      planner,
      client: this.#log.clientOf('controller'),
      events: { event: () => {} },
      statefulSets: this.#cluster.informer('statefulsets'),
      pods: this.#cluster.informer('pods'),
    });
    this.#said = ['You create the StatefulSet db, which wants 3 Pods.', ...this.#control()];
  }

  step(): void {
    this.#cluster.clock.advance(stepMs);
    const news = [...this.#nodes.work(), ...this.#misfortune(), ...this.#control()];
    this.#calm = news.length > 0 ? 0 : this.#calm + 1;
    this.#said = news.length > 0 ? news : [this.#tellCalm()];
  }

  choices(): Choice[] {
    const { pods, set } = this.#view;
    return readerChoices(pods, set, this.#nodes.isCut);
  }

  choose(id: string): void {
    const before = this.#isInHand ? [] : ["From now on, Pods won't fail at random."];
    this.#isInHand = true;
    this.#said = [this.#interfere(id), ...this.#control(), ...before];
  }

  frame(): Frame {
    const { pods, set } = this.#view;
    const claims = this.#cluster.server.list('persistentvolumeclaims').items;
    const disks = claims.map(({ metadata }) => Number(metadata.name.replace('disk-db-', '')));
    const rows = new Map(disks.sort().map((ordinal) => [ordinal, this.#nodes.rows(ordinal)]));
    const picture = databasePicture({ pods, set, rows, isCut: this.#nodes.isCut });
    return { sentences: this.#said, picture };
  }

  get #view(): { readonly pods: readonly Stored<Pod>[]; readonly set: Stored<StatefulSet> } {
    const { server } = this.#cluster;
    return { pods: server.list('pods').items, set: server.get('statefulsets', 'default', 'db') };
  }

  /** The controller works until it has nothing left to do. Says what it has done. */
  #control(): string[] {
    this.#log.takeWrites();
    for (let sync = 0; sync < mostSyncs; sync++) {
      this.#cluster.deliver();
      const key = this.#queue.get();
      if (key === undefined) break;
      syncKey(this.#controller, this.#queue, key);
    }
    return this.#log.takeWrites().flatMap(tellWrite);
  }

  #misfortune(): string[] {
    const ready = this.#view.pods.filter(isPodReady);
    if (this.#isInHand || this.#calm < calmSteps || ready.length === 0) return [];
    const pod = ready[this.#random.intn(ready.length)]!;
    this.#nodes.fail(pod);
    return [`${pod.metadata.name} fails.`];
  }

  #interfere(id: string): string {
    const { server } = this.#cluster;
    if (id === 'cut' || id === 'join') {
      this.#nodes.cutOff(id === 'cut');
      return id === 'cut'
        ? `The node of ${podName(remote)} is disconnected. Its Pod is still running, but its kubelet can't report.`
        : `The node of ${podName(remote)} is reconnected.`;
    }
    if (id.startsWith('delete-')) {
      const name = podName(Number(id.replace('delete-', '')));
      server.delete('pods', 'default', name);
      return `You delete ${name}. It gets some time to shut down.`;
    }
    return this.#edit(id);
  }

  #edit(id: string): string {
    const { set } = this.#view;
    const { replicas = 0, template } = set.spec!;
    const next = `v${Number(versionOf(template).slice(1)) + 1}`;
    const wanted = { more: replicas + 1, fewer: replicas - 1 }[id] ?? replicas;
    const change = id === 'image' ? { template: makeTemplate(next) } : { replicas: wanted };
    this.#cluster.server.update('statefulsets', { ...set, spec: { ...set.spec!, ...change } });
    return id === 'image'
      ? `You change the image to ${next}.`
      : `You scale to ${countNoun(wanted, 'Pod')}.`;
  }

  #tellCalm(): string {
    const { pods } = this.#view;
    const going = pods.find(({ metadata }) => metadata.deletionTimestamp);
    return going
      ? `${going.metadata.name} is still running and writing to its disk, so no other Pod can take its name.`
      : 'Nothing changes. Each running Pod writes one row.';
  }
}

function makeDatabase(): StatefulSet {
  const claim = { metadata: { name: 'disk' }, spec: { accessModes: ['ReadWriteOnce'] } };
  const selector = { matchLabels: { app: 'db' } };
  const spec = { serviceName: 'db', replicas: 3, selector, volumeClaimTemplates: [claim] };
  return { metadata: { name: 'db' }, spec: { ...spec, template: makeTemplate('v1') } };
}

function makeTemplate(version: string) {
  const containers = [{ name: 'main', image: `db:${version}` }];
  return { metadata: { labels: { app: 'db' } }, spec: { containers } };
}

function tellWrite({ verb, resource, after, before }: Write): string[] {
  const name = (after ?? before)?.metadata?.name ?? '';
  if (resource === 'persistentvolumeclaims')
    return [`The controller requests a new disk for ${name.replace('disk-', '')}.`];
  if (resource !== 'pods') return [];
  return verb === 'create'
    ? [`The controller creates ${name} with image ${versionOf(after as Pod)}.`]
    : [`The controller deletes ${name}.`];
}
