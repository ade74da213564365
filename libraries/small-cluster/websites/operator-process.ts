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
import { type ClientRequest, RelayClient } from '#kubernetes-logic';
import { SmallInformer } from '../controller/small-informer.ts';
import { SmallQueue } from '../controller/small-queue.ts';
import { syncKey } from '../controller/sync-key.ts';
import { childResources, type WebsiteCluster, websites } from './website-cluster.ts';

/** The class that the controllers/operator exercise exports. */
export type OperatorClass<Operator = Controller> = new (
  dependencies: OperatorDependencies,
) => Operator;

/** The name of one of the operator's caches. */
export type CacheName = keyof OperatorDependencies['informers'];

export const cacheNames: readonly CacheName[] = ['websites', ...childResources];

/**
 * A fault to inject into a write: it isn't applied (`refused`), it's applied but the response is
 * `lost`, or the process will `crash` right after it.
 */
export type WriteFault = 'refused' | 'lost' | 'crash';

/** A write that the operator attempted. */
export interface WriteAttempt {
  readonly request: ClientRequest;
  readonly before?: Stored | undefined;
  readonly after?: Stored | undefined;
  /** The error, if the write wasn't applied. */
  readonly rejection?: ApiError | undefined;
  readonly fault?: WriteFault | undefined;
}

/** Intercepts the operator's writes to the apiserver. */
export interface WriteInterceptor {
  /** Called before each write. Returns the fault to inject, if any. */
  plan(request: ClientRequest): WriteFault | undefined;
  /** Called after each write. */
  note(attempt: WriteAttempt): void;
}

const allowedResources: readonly string[] = [websites, ...childResources];
const timeoutError = () => new ApiError({ code: 504, reason: 'Timeout', message: 'no response' });

/**
 * Runs a Website operator as a simulated process with its own caches and queue, from its start
 * until it crashes. The caller drives it with `deliverEvents` and `work`. Every write passes
 * through the interceptor, and the operator sees any injected fault as a 504 timeout.
 */
export class OperatorProcess<Operator extends Controller = Controller> {
  readonly operator: Operator;
  readonly queue: SmallQueue;
  readonly caches: Readonly<Record<CacheName, SmallInformer<object>>>;
  readonly #cluster: WebsiteCluster;
  readonly #interceptor: WriteInterceptor;
  #hasCrashed = false;

  constructor(
    Operator: OperatorClass<Operator>,
    cluster: WebsiteCluster,
    interceptor: WriteInterceptor,
  ) {
    const { server, clock } = cluster;
    this.#cluster = cluster;
    this.#interceptor = interceptor;
    this.queue = new SmallQueue(clock);
    this.caches = {
      websites: createSyncedCache(server, websites as ResourceName),
      configmaps: createSyncedCache(server, 'configmaps'),
      deployments: createSyncedCache(server, 'deployments'),
      services: createSyncedCache(server, 'services'),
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

  /** Delivers pending events to every cache except the lagging ones. */
  deliverEvents(lagging: ReadonlySet<CacheName>): void {
    for (const name of cacheNames) {
      if (!lagging.has(name)) this.caches[name].deliver();
    }
  }

  /** Syncs the next key. Returns false if the queue is empty. */
  work(): boolean {
    const key = this.queue.get();
    if (key !== undefined) syncKey(this.operator, this.queue, key);
    return key !== undefined;
  }

  /**
   * We can't interrupt the operator's code when it crashes, so its later requests fail instead of
   * reaching the server.
   */
  #relay<T>(request: ClientRequest, execute: () => T): T {
    const { verb, resource, name = '' } = request;
    if (this.#hasCrashed) throw timeoutError();
    if (!allowedResources.includes(resource)) {
      const message = `the operator can only use ${allowedResources.join(', ')}`;
      const rejection = forbidden({ group: '', resource }, name, message);
      this.#interceptor.note({ request, rejection });
      throw rejection;
    }
    if (verb === 'get' || verb === 'list' || verb === 'watch') return execute();
    const fault = this.#interceptor.plan(request);
    this.#hasCrashed = fault === 'crash';
    try {
      return this.#write(request, execute, fault);
    } catch (error) {
      if (error instanceof ApiError && fault) throw timeoutError();
      throw error;
    }
  }

  #write<T>(request: ClientRequest, execute: () => T, fault: WriteFault | undefined): T {
    const isNew = request.verb === 'create';
    const before = isNew ? undefined : this.#read(request);
    let response: T;
    try {
      if (fault === 'refused') throw timeoutError();
      response = execute();
    } catch (rejection) {
      if (rejection instanceof ApiError) this.#interceptor.note({ request, rejection, fault });
      throw rejection;
    }
    const after = isNew ? (response as Stored) : this.#read(request);
    this.#interceptor.note({ request, before, after, fault });
    if (fault) throw timeoutError();
    return response;
  }

  #read({ resource, namespace, name = '' }: ClientRequest): Stored | undefined {
    return this.#cluster.find(resource as OperatorResource, { namespace, name });
  }
}

function createSyncedCache(server: Client, resource: ResourceName): SmallInformer<object> {
  const cache = new SmallInformer<object>({
    list: () => server.list(resource),
    watch: (options: object) => server.watch(resource, '', options),
  } as never);
  cache.deliver();
  return cache;
}
