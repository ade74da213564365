import {
  type Controller,
  type DeleteOptions,
  type Informer,
  type Random,
  seededRandom,
} from 'course/kit';
import {
  type Choice,
  createChoice,
  type Frame,
  joinWithAnd,
  msg,
  type SimulationRun,
  t,
} from '#simulation';
import { SmallCluster, syncKey, WriteLog } from '#small-cluster';
import { describeWrite } from './describe-write.ts';
import { drawOwnerGraph } from './garbage-picture.ts';
import { createOwnerGraph, findStored, ownerGraph, resources } from './owner-graph.ts';

/** The exercise's module. */
export type GarbagePart = typeof import('#exercise/controllers/garbage-collector');

/** The ways to delete the Deployment shop, by choice id. */
const deleteModes = {
  background: {
    policy: 'Background',
    label: msg('garbage::delete shop'),
    byUser: msg('garbage::You delete shop.'),
    byColleague: msg('A colleague deletes shop.'),
  },
  foreground: {
    policy: 'Foreground',
    label: msg('delete shop in the foreground'),
    byUser: msg('You delete shop in the foreground, so it has to wait for its dependents.'),
    byColleague: msg(
      'A colleague deletes shop in the foreground, so it has to wait for its dependents.',
    ),
  },
  orphan: {
    policy: 'Orphan',
    label: msg('delete shop and leave orphans'),
    byUser: msg('You delete shop but keep what it owns.'),
    byColleague: msg('A colleague deletes shop but keeps what it owns.'),
  },
} as const;
type DeleteMode = keyof typeof deleteModes;

/** The colleague acts after this many idle steps. */
const idleStepsBeforeDelete = 2;

/**
 * Simulates two Deployments, their dependents and the garbage collector. Each step processes the
 * collector's queue until something happens. When the queue is empty, a terminating Pod stops, or a
 * simulated colleague deletes `shop` unless the user has taken over.
 */
export class GarbageWorld implements SimulationRun {
  readonly #cluster = new SmallCluster();
  readonly #log = new WriteLog(this.#cluster.server, () => this.#cluster.server.revision);
  readonly #queue = this.#cluster.queue();
  readonly #random: Random;
  readonly #controller: Controller;
  /** The names of all objects by uid, including deleted ones. */
  readonly #names = new Map<string, string>();
  /** The uids of objects that the garbage collector knows are gone. */
  readonly #knownGone = new Set<string>();
  /** The policy and the object of the latest deletion, such as `Orphan (shop)`. */
  #lastDeletion = '';
  #idleSteps = 0;
  #isManual = false;
  #narration: string[] = [
    t(
      'The Deployment shop owns a ReplicaSet, which owns two Pods. The ConfigMap prices has two owners, shop and blog.',
    ),
  ];

  constructor({ GarbageCollector }: GarbagePart, seed: number) {
    this.#random = seededRandom(seed);
    createOwnerGraph(this.#cluster);
    const toInformerEntry = (name: (typeof resources)[number]) =>
      [name, this.#cluster.informer(name) as unknown as Informer] as const;
    this.#controller = new GarbageCollector({
      client: this.#log.clientOf('garbage collector'),
      queue: this.#queue,
      informers: Object.fromEntries(resources.map(toInformerEntry)),
    });
    this.#recordNames();
    this.#cluster.deliver();
    for (let uid = this.#queue.get(); uid !== undefined; uid = this.#queue.get())
      syncKey(this.#controller, this.#queue, uid);
  }

  step(): void {
    this.#cluster.clock.advance(1000);
    const uid = this.#queue.get();
    this.#narration = uid === undefined ? [this.#runIdleStep()] : this.#processQueue(uid);
    this.#cluster.deliver();
  }

  choices(): Choice[] {
    const offerDelete = (id: string, label: string, name: string) =>
      createChoice(id, label, !this.#find(name) && t('garbage::{name} is gone.', { name }), name);
    const exists = this.#find('shop') && t('garbage::shop still exists.');
    return [
      ...Object.entries(deleteModes).map(([id, { label }]) => offerDelete(id, t(label), 'shop')),
      createChoice('again', t('garbage::recreate shop'), exists, 'shop'),
      offerDelete('blog', t('garbage::delete blog'), 'blog'),
    ];
  }

  choose(id: string): void {
    this.#isManual = true;
    if (id === 'again') this.#narration = [this.#recreateShop()];
    else if (id === 'blog')
      this.#narration = [this.#delete('blog', 'Background', t('garbage::You delete blog.'))];
    else this.#narration = [this.#deleteShop(id as DeleteMode, 'byUser')];
    this.#cluster.deliver();
  }

  frame(): Frame {
    const objects = ownerGraph.map((each) => ({
      ...each,
      object: findStored(this.#cluster, each),
      isRecreated: [...this.#names.values()].filter((name) => name === each.name).length > 1,
    }));
    return {
      sentences: this.#narration,
      ...drawOwnerGraph(objects, this.#peekQueue(), this.#lastDeletion),
    };
  }

  /** Processes queued objects until something happens that is worth narrating. */
  #processQueue(first: string): string[] {
    this.#idleSteps = 0;
    const unchanged = new Set<string>();
    for (let uid: string | undefined = first; uid !== undefined; uid = this.#queue.get()) {
      const name = this.#names.get(uid) ?? t('garbage::an object');
      const messages = this.#sync(uid, name);
      if (messages.length > 0) return [...describeUnchanged([...unchanged]), ...messages];
      if (this.#exists(uid)) unchanged.add(name);
    }
    return unchanged.size > 0 ? describeUnchanged([...unchanged]) : [this.#runIdleStep()];
  }

  #sync(uid: string, name: string): string[] {
    const isNewlyGone = !this.#exists(uid) && !this.#knownGone.has(uid);
    const error = syncKey(this.#controller, this.#queue, uid);
    if (isNewlyGone) {
      this.#knownGone.add(uid);
      return [
        t('The garbage collector sees that {name} is gone, so it will check its neighbors.', {
          name,
        }),
      ];
    }
    const messages = this.#log.takeWrites().map(describeWrite);
    if (error)
      messages.push(
        t('The apiserver responds with {code}, so the garbage collector will retry.', {
          code: error.code,
        }),
      );
    return messages.length > 0
      ? [t('The garbage collector checks {name}.', { name }), ...messages]
      : [];
  }

  #exists(uid: string): boolean {
    return ownerGraph.some((each) => findStored(this.#cluster, each)?.metadata.uid === uid);
  }

  /** Runs a step in which the queue is empty, so the kubelet or the colleague gets a turn. */
  #runIdleStep(): string {
    const { server } = this.#cluster;
    const stopping = server.list('pods').items.find(({ metadata }) => metadata.deletionTimestamp);
    if (stopping) {
      const { name } = stopping.metadata;
      server.delete('pods', 'default', name, { gracePeriodSeconds: 0 });
      return t('garbage::The kubelet has stopped {name}, so the Pod is gone.', { name });
    }
    this.#idleSteps += 1;
    if (this.#isManual || this.#idleSteps <= idleStepsBeforeDelete || !this.#find('shop'))
      return t('The queue is empty, so the garbage collector has nothing more to do.');
    const mode = Object.keys(deleteModes)[this.#random.intn(3)] as DeleteMode;
    return this.#deleteShop(mode, 'byColleague');
  }

  #deleteShop(mode: DeleteMode, actor: 'byUser' | 'byColleague'): string {
    return this.#delete('shop', deleteModes[mode].policy, t(deleteModes[mode][actor]));
  }

  #delete(name: string, propagationPolicy: DeleteOptions['propagationPolicy'], text: string) {
    const options = { ...(propagationPolicy && { propagationPolicy }) };
    this.#cluster.server.delete('deployments', 'default', name, options);
    this.#lastDeletion = `${propagationPolicy} (${name})`;
    return text;
  }

  #recreateShop(): string {
    this.#cluster.server.place('deployments', { metadata: { name: 'shop' } });
    this.#recordNames();
    return t(
      "You create a new Deployment called shop. It has a different uid, so it doesn't own the old objects.",
    );
  }

  #find(name: string) {
    return findStored(this.#cluster, ownerGraph.find((each) => each.name === name)!);
  }

  #recordNames(): void {
    for (const each of ownerGraph) {
      const uid = findStored(this.#cluster, each)?.metadata.uid;
      if (uid) this.#names.set(uid, each.name);
    }
  }

  /** Returns the names in the queue, in order, leaving the queue unchanged. */
  #peekQueue(): string[] {
    const uids: string[] = [];
    for (let uid = this.#queue.get(); uid !== undefined; uid = this.#queue.get()) uids.push(uid);
    for (const uid of uids) {
      this.#queue.done(uid);
      this.#queue.add(uid);
    }
    return uids.map((uid) => this.#names.get(uid) ?? uid);
  }
}

function describeUnchanged(names: readonly string[]): string[] {
  if (names.length === 0) return [];
  return [
    t('The garbage collector checks {names} and changes nothing.', { names: joinWithAnd(names) }),
  ];
}
