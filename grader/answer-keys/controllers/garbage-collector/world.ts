import {
  ApiError,
  type ClusterObjectsParts,
  type Controller,
  type Informer,
  type KubernetesObject,
  type OwnerReference,
  type ResourceName,
} from 'course/kit';
import { attachCalls, attachTrace, FakeCluster, type Write } from '#suite';
import { Link } from './link.ts';
import { type Facts, makeObject, nameOf, recall, tellObject, tellReference } from './objects.ts';

type Make = new (parts: ClusterObjectsParts) => Controller;

/** What the apiserver answers when it is broken. */
export const broken = new ApiError({ code: 500, reason: 'InternalError', message: 'broken' });

/** What it answers when the object has changed meanwhile. */
export const conflict = new ApiError({ code: 409, reason: 'Conflict', message: 'read again' });

/** A cluster with a garbage collector, in which all objects are as simple as can be. */
export class World {
  readonly cluster = new FakeCluster();
  readonly #queue = this.cluster.queue();
  readonly #controller: Controller;
  readonly #link: Link;
  /** What a failure tells: how it began, and what happened since. */
  readonly #told: string[] = [];

  /** The caches have seen the objects, and the controller has looked at none of them. */
  constructor(
    make: Make,
    objects: Readonly<Record<string, Facts>>,
    resources: readonly ResourceName[] = ['configmaps'],
  ) {
    attachCalls(() => this.#told);
    attachTrace(() => this.#told);
    const { client } = this.cluster;
    for (const [name, facts] of Object.entries(objects)) this.put(name, facts);
    const link = new Link(make, this.#queue);
    this.#link = link;
    const open = (name: ResourceName) =>
      [name, link.holdNews(this.cluster.informer(name) as unknown as Informer)] as const;
    const informers = Object.fromEntries(resources.map(open));
    this.#controller = new make({ client, queue: link.queue, informers });
  }

  /** The object is new, or has changed. */
  put(name: string, facts: Facts = {}): void {
    this.#told.push(`There is ${tellObject(name, facts)}`);
    this.cluster.server.place('configmaps', makeObject(name, facts));
  }

  /** You delete the object. */
  delete(name: string, propagationPolicy?: 'Background' | 'Foreground' | 'Orphan'): void {
    this.#told.push(`You delete ${name}${propagationPolicy ? ` (${propagationPolicy})` : ''}`);
    const options = propagationPolicy && { propagationPolicy };
    this.cluster.server.delete('configmaps', 'default', nameOf(name), options);
  }

  has(name: string): boolean {
    return this.cluster.server
      .list('configmaps')
      .items.some(({ metadata }) => metadata.uid === `u-${name}`);
  }

  /** The object is gone, whatever held it. */
  remove(name: string): void {
    this.put(name);
    this.delete(name);
  }

  /** The controller looks at this object, by default after all news have arrived. Gives what it wrote. */
  look(name: string, news: 'arrive' | 'are late' = 'arrive'): string[] {
    if (news === 'arrive') this.cluster.deliver();
    this.#told.push(`sync("u-${name}")`);
    this.#link.sync(this.#controller, `u-${name}`);
    return this.#takeWrites();
  }

  /** The same if the apiserver refuses something: whether `sync` throws this refusal. */
  refuses(name: string): boolean {
    try {
      this.look(name);
      return false;
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      this.#takeWrites();
      this.#told.push(`  throws ${error}`);
      return true;
    }
  }

  /** The names of all objects in the queue, which are then taken out. */
  takeQueue(): string[] {
    const names: string[] = [];
    for (let uid = this.#queue.get(); uid !== undefined; uid = this.#queue.get()) {
      this.#queue.done(uid);
      names.push(uid.replace('u-', ''));
    }
    this.#told.push(`The queue holds: ${names.sort().join(', ') || 'nothing'}`);
    return names;
  }

  /** The controller works until there is nothing left to do. Gives what it wrote. */
  settle(): string[] {
    const sync = (uid: string) => {
      try {
        return this.#link.sync(this.#controller, uid);
      } finally {
        this.#tellNews();
      }
    };
    this.#tellNews();
    this.cluster.run(60_000, { controller: { sync }, queue: this.#queue });
    this.#told.push('sync, until the queue is empty');
    return this.#takeWrites();
  }

  /** The objects that are there, as they were given to `put`: `web-1 (owners: web)`. */
  left(): string[] {
    return this.cluster.server.list('configmaps').items.map(({ metadata }) => {
      const { uid, ownerReferences = [], finalizers = [], deletionTimestamp } = metadata;
      const owners = ownerReferences.map(recall);
      const isDeleted = Boolean(deletionTimestamp);
      return tellObject(uid.replace('u-', ''), { owners, finalizers, isDeleted });
    });
  }

  #tellNews(): void {
    this.cluster.deliver();
    this.#link.tellNews();
  }

  #takeWrites(): string[] {
    const writes = this.cluster.takeWrites().map(tellWrite);
    this.#told.push(...writes.map((each) => `  ${each}`));
    return writes;
  }
}

/** `delete a`, `delete a (Foreground)`, `owners of a: b`, `finalizers of a: none`. */
function tellWrite({ verb, key, body, refused }: Write): string {
  const name = key.replace('default/', '');
  const refusal = refused ? `, rejected with ${refused}` : '';
  if (verb === 'delete') {
    const { propagationPolicy } = (body ?? {}) as { propagationPolicy?: string };
    return `delete ${name}${propagationPolicy ? ` (${propagationPolicy})` : ''}${refusal}`;
  }
  const { patch } = body as { patch: KubernetesObject };
  const { ownerReferences, finalizers } = patch.metadata ?? {};
  const what = ownerReferences ? 'owners' : 'finalizers';
  const list = ownerReferences?.map((each: OwnerReference) => tellReference(each)) ?? finalizers;
  return `${what} of ${name}: ${list?.join(', ') || 'none'}${refusal}`;
}
