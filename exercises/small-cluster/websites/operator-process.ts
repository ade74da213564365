import {
  ApiError,
  type Client,
  type Controller,
  forbidden,
  type OperatorClient,
  type OperatorResource,
  type ResourceName,
  type Stored,
} from 'course/kit';
import type { OperatorDependencies } from '#exercise/controllers/operator';
import { type ClientRequest, RelayClient } from '../client/relay-client.ts';
import { SmallInformer } from '../controller/small-informer.ts';
import { SmallQueue } from '../controller/small-queue.ts';
import { syncKey } from '../controller/sync-key.ts';
import { childResources, type WebsiteCluster, websites } from './website-cluster.ts';

/** The class of the exercise controllers/operator. */
export type OperatorClass<Operator = Controller> = new (given: OperatorDependencies) => Operator;

/** The name of one of the operator's caches. */
export type CacheName = keyof OperatorDependencies['informers'];

/** All of them. */
export const cacheNames: readonly CacheName[] = ['websites', ...childResources];

/** What can go wrong with a write: it is not done, it is done but its answer is lost, or it is the last thing that the process does. */
export type Mishap = 'refused' | 'lost' | 'crash';

/** A write that the operator has asked for. */
export interface Attempt {
  readonly request: ClientRequest;
  readonly before?: Stored | undefined;
  readonly after?: Stored | undefined;
  /** Why it was not done. */
  readonly refusal?: ApiError | undefined;
  readonly mishap?: Mishap | undefined;
}

/** Stands between the operator and the apiserver. */
export interface Wire {
  /** Called before each write. */
  plan(request: ClientRequest): Mishap | undefined;
  /** Called after each write. */
  note(attempt: Attempt): void;
}

const resources: readonly string[] = [websites, ...childResources];
const timeout = () => new ApiError({ code: 504, reason: 'Timeout', message: 'no response' });

/** An operator from its start to its crash, with caches and a queue of its own. */
export class OperatorProcess<Operator extends Controller = Controller> {
  readonly operator: Operator;
  readonly queue: SmallQueue;
  readonly caches: Readonly<Record<CacheName, SmallInformer<object>>>;
  readonly #cluster: WebsiteCluster;
  readonly #wire: Wire;
  #hasCrashed = false;

  constructor(Operator: OperatorClass<Operator>, cluster: WebsiteCluster, wire: Wire) {
    const { server, clock } = cluster;
    this.#cluster = cluster;
    this.#wire = wire;
    this.queue = new SmallQueue(clock);
    this.caches = {
      websites: fillCache(server, websites as ResourceName),
      configmaps: fillCache(server, 'configmaps'),
      deployments: fillCache(server, 'deployments'),
      services: fillCache(server, 'services'),
    };
    const client: Client = new RelayClient(server, (...relayed) => this.#relay(...relayed));
    this.operator = new Operator({
      client: client as OperatorClient,
      informers: this.caches as unknown as OperatorDependencies['informers'],
      queue: this.queue,
      clock: { now: () => clock.now() },
    });
  }

  get hasCrashed(): boolean {
    return this.#hasCrashed;
  }

  /** Lets the news arrive in all caches but these. */
  hear(lagging: ReadonlySet<CacheName>): void {
    for (const name of cacheNames) if (!lagging.has(name)) this.caches[name].deliver();
  }

  /** Syncs the next key. False if no key waits. */
  work(): boolean {
    const key = this.queue.get();
    if (key !== undefined) syncKey(this.operator, this.queue, key);
    return key !== undefined;
  }

  /** A crashed process cannot be stopped in the middle of its code, but nothing of it reaches the server any more. */
  #relay<T>(request: ClientRequest, carryOut: () => T): T {
    const { verb, resource, name = '' } = request;
    if (this.#hasCrashed) throw timeout();
    if (!resources.includes(resource)) {
      const why = `the operator can only use ${resources.join(', ')}`;
      const refusal = forbidden({ group: '', resource }, name, why);
      this.#wire.note({ request, refusal });
      throw refusal;
    }
    if (verb === 'get' || verb === 'list' || verb === 'watch') return carryOut();
    const mishap = this.#wire.plan(request);
    this.#hasCrashed = mishap === 'crash';
    try {
      return this.#write(request, carryOut, mishap);
    } catch (error) {
      if (error instanceof ApiError && mishap) throw timeout();
      throw error;
    }
  }

  #write<T>(request: ClientRequest, carryOut: () => T, mishap: Mishap | undefined): T {
    const isNew = request.verb === 'create';
    const before = isNew ? undefined : this.#read(request);
    let answer: T;
    try {
      if (mishap === 'refused') throw timeout();
      answer = carryOut();
    } catch (refusal) {
      if (refusal instanceof ApiError) this.#wire.note({ request, refusal, mishap });
      throw refusal;
    }
    const after = isNew ? (answer as Stored) : this.#read(request);
    this.#wire.note({ request, before, after, mishap });
    if (mishap) throw timeout();
    return answer;
  }

  #read({ resource, namespace, name = '' }: ClientRequest): Stored | undefined {
    return this.#cluster.find(resource as OperatorResource, { namespace, name });
  }
}

function fillCache(server: Client, resource: ResourceName): SmallInformer<object> {
  const cache = new SmallInformer<object>({
    list: () => server.list(resource),
    watch: (options: object) => server.watch(resource, '', options),
  } as never);
  cache.deliver();
  return cache;
}
