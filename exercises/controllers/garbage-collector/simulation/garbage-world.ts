import {
  type Controller,
  type DeleteOptions,
  type Informer,
  type Random,
  seededRandom,
} from 'course/kit';
import { type Choice, type Frame, listNames, offer, type SimulationRun } from '#simulation';
import { SmallCluster, syncKey, WriteLog } from '#small-cluster';
import { tellWrite } from './collector-news.ts';
import { createFamily, family, findMember, resources } from './family.ts';
import { garbagePicture } from './garbage-picture.ts';
import type { GarbagePart } from './part.ts';

/** Ways to delete the Deployment shop, by the ids of their choices. */
const ways = {
  background: { policy: 'Background', label: 'delete shop', text: 'You delete shop.' },
  foreground: {
    policy: 'Foreground',
    label: 'delete shop in the foreground',
    text: 'You delete shop in the foreground, so it has to wait for its dependents.',
  },
  orphan: {
    policy: 'Orphan',
    label: 'delete shop and leave orphans',
    text: 'You delete shop but keep what it owns.',
  },
} as const;
type Way = keyof typeof ways;

/** So many steps without news, then the colleague acts. */
const patience = 2;

/** Two Deployments, all that they own, and the garbage collector. */
export class GarbageWorld implements SimulationRun {
  readonly #cluster = new SmallCluster();
  readonly #log = new WriteLog(this.#cluster.server, () => this.#cluster.server.revision);
  readonly #queue = this.#cluster.queue();
  readonly #random: Random;
  readonly #controller: Controller;
  /** Names of all objects that there ever were, by uid. */
  readonly #names = new Map<string, string>();
  /** Uids of objects that the garbage collector knows to be gone. */
  readonly #missed = new Set<string>();
  #idle = 0;
  #isInHand = false;
  #said: string[] = [
    'The Deployment shop owns a ReplicaSet, which owns two Pods. The ConfigMap prices has two owners, shop and blog.',
  ];

  constructor({ GarbageCollector }: GarbagePart, seed: number) {
    this.#random = seededRandom(seed);
    createFamily(this.#cluster);
    const open = (name: (typeof resources)[number]) =>
      [name, this.#cluster.informer(name) as unknown as Informer] as const;
    this.#controller = new GarbageCollector({
      client: this.#log.clientOf('garbage collector'),
      queue: this.#queue,
      informers: Object.fromEntries(resources.map(open)),
    });
    this.#learnNames();
    this.#cluster.deliver();
    for (let uid = this.#queue.get(); uid !== undefined; uid = this.#queue.get())
      syncKey(this.#controller, this.#queue, uid);
  }

  step(): void {
    this.#cluster.clock.advance(1000);
    const uid = this.#queue.get();
    this.#said = uid === undefined ? [this.#rest()] : this.#look(uid);
    this.#cluster.deliver();
  }

  choices(): Choice[] {
    const [shop, blog] = ['shop', 'blog'].map((name) => this.#find(name));
    const gone = (name: string) => ({ why: `${name} is gone.` });
    return [
      ...Object.entries(ways).map(([id, { label }]) => ({ id, label, ...(!shop && gone('shop')) })),
      offer('again', 'recreate shop', shop && 'shop still exists.'),
      { id: 'blog', label: 'delete blog', ...(!blog && gone('blog')) },
    ];
  }

  choose(id: string): void {
    this.#isInHand = true;
    if (id === 'again') this.#said = [this.#createAgain()];
    else if (id === 'blog') this.#said = [this.#delete('blog', 'Background', 'You delete blog.')];
    else this.#said = [this.#deleteShop(id as Way)];
    this.#cluster.deliver();
  }

  frame(): Frame {
    const members = family.map((each) => ({ ...each, object: findMember(this.#cluster, each) }));
    return { sentences: this.#said, picture: garbagePicture(members, this.#peek()) };
  }

  /** The garbage collector looks at one object after the other, until there is something to tell. */
  #look(first: string): string[] {
    this.#idle = 0;
    const unchanged = new Set<string>();
    for (let uid: string | undefined = first; uid !== undefined; uid = this.#queue.get()) {
      const name = this.#names.get(uid) ?? 'an object';
      const news = this.#sync(uid, name);
      if (news.length > 0) return [...tellUnchanged([...unchanged]), ...news];
      if (this.#isThere(uid)) unchanged.add(name);
    }
    return unchanged.size > 0 ? tellUnchanged([...unchanged]) : [this.#rest()];
  }

  #sync(uid: string, name: string): string[] {
    const isNews = !this.#isThere(uid) && !this.#missed.has(uid);
    const error = syncKey(this.#controller, this.#queue, uid);
    if (isNews) {
      this.#missed.add(uid);
      return [`The garbage collector sees that ${name} is gone, so it will check its neighbors.`];
    }
    const news = this.#log.takeWrites().map((write) => `It ${tellWrite(write)}.`);
    if (error)
      news.push(`The apiserver responds with ${error.code}, so the garbage collector will retry.`);
    return news.length > 0 ? [`The garbage collector checks ${name}.`, ...news] : [];
  }

  #isThere(uid: string): boolean {
    return family.some((each) => findMember(this.#cluster, each)?.metadata.uid === uid);
  }

  /** Nothing waits for the garbage collector: others have a turn. */
  #rest(): string {
    const { server } = this.#cluster;
    const stopping = server.list('pods').items.find(({ metadata }) => metadata.deletionTimestamp);
    if (stopping) {
      const { name } = stopping.metadata;
      server.delete('pods', 'default', name, { gracePeriodSeconds: 0 });
      return `The kubelet has stopped ${name}, so the Pod is gone.`;
    }
    this.#idle += 1;
    if (this.#isInHand || this.#idle <= patience || !this.#find('shop'))
      return 'The queue is empty, so the garbage collector has nothing more to do.';
    const way = Object.keys(ways)[this.#random.intn(3)] as Way;
    return this.#deleteShop(way).replace('You delete', 'A colleague deletes');
  }

  #deleteShop(way: Way): string {
    return this.#delete('shop', ways[way].policy, ways[way].text);
  }

  #delete(name: string, propagationPolicy: DeleteOptions['propagationPolicy'], text: string) {
    const options = { ...(propagationPolicy && { propagationPolicy }) };
    this.#cluster.server.delete('deployments', 'default', name, options);
    return text;
  }

  #createAgain(): string {
    this.#cluster.server.place('deployments', { metadata: { name: 'shop' } });
    this.#learnNames();
    return "You create a new Deployment called shop. It has a different uid, so it doesn't own the old objects.";
  }

  #find(name: string) {
    return findMember(this.#cluster, family.find((each) => each.name === name)!);
  }

  #learnNames(): void {
    for (const each of family) {
      const uid = findMember(this.#cluster, each)?.metadata.uid;
      if (uid) this.#names.set(uid, each.name);
    }
  }

  /** The names in the queue, in order. The queue stays as it is. */
  #peek(): string[] {
    const uids: string[] = [];
    for (let uid = this.#queue.get(); uid !== undefined; uid = this.#queue.get()) uids.push(uid);
    for (const uid of uids) {
      this.#queue.done(uid);
      this.#queue.add(uid);
    }
    return uids.map((uid) => this.#names.get(uid) ?? uid);
  }
}

function tellUnchanged(names: readonly string[]): string[] {
  if (names.length === 0) return [];
  return [`The garbage collector checks ${listNames(names)} and changes nothing.`];
}
