import {
  ApiError,
  type Client,
  type Controller,
  type Endpoint,
  type EndpointSlice,
  type Expectations,
  type Informer,
  type KubernetesObject,
  type Node,
  type Pod,
  type Service,
  type Stored,
  type WorkQueue,
} from 'course/kit';
import { FakeCluster, runBeside } from '#suite';
import { formatLetters, formatPorts, formatWrite, node } from './objects.ts';

interface ControllerDependencies {
  readonly client: Client;
  readonly services: Informer<Service>;
  readonly pods: Informer<Pod>;
  readonly nodes: Informer<Node>;
  readonly endpointSlices: Informer<EndpointSlice>;
  readonly queue: WorkQueue;
  readonly expectations: Expectations;
  readonly maxEndpointsPerSlice: number;
}

/** The initial cluster state and controller settings. By default there is one node, `n1`. */
export interface HarnessOptions {
  readonly services?: readonly Service[];
  readonly pods?: readonly Pod[];
  readonly slices?: readonly EndpointSlice[];
  readonly nodes?: readonly Node[];
  readonly max?: number;
  /** If true, the controller receives Service and Pod events as well as slice events. */
  readonly deliversAllEvents?: boolean;
  /** If true, the nodes never change, so the controller can be given a copy of them. */
  readonly hasStaticNodes?: boolean;
}

/** Runs an EndpointSlice controller against a fake cluster. */
export class ControllerHarness {
  readonly cluster = new FakeCluster();
  readonly queue = this.cluster.queue();
  readonly expectations = this.cluster.expectations();
  /** The controller's calls to `expectations`, each with the number of writes made before it. */
  readonly expectationLog: string[] = [];
  readonly controller: Controller;

  constructor(
    ControllerClass: new (dependencies: ControllerDependencies) => Controller,
    options: HarnessOptions,
  ) {
    const { services = [], pods = [], slices = [], nodes = [node('n1')] } = options;
    const { max = 100, deliversAllEvents = false, hasStaticNodes = false } = options;
    const { cluster, queue } = this;
    for (const each of services) cluster.server.place('services', each);
    for (const each of pods) cluster.server.place('pods', each);
    for (const each of slices) cluster.server.place('endpointslices', each);
    for (const each of nodes) cluster.server.place('nodes', each);
    const informers = {
      services: cluster.informer('services'),
      pods: cluster.informer('pods'),
      nodes: cluster.informer('nodes'),
      endpointSlices: cluster.informer('endpointslices'),
    };
    cluster.deliver();
    this.controller = new ControllerClass({
      client: cluster.client,
      queue,
      maxEndpointsPerSlice: max,
      ...informers,
      expectations: this.#spyOnExpectations(),
      services: deliversAllEvents ? informers.services : withoutEvents(informers.services),
      pods: deliversAllEvents ? informers.pods : withoutEvents(informers.pods),
      nodes: hasStaticNodes
        ? runBeside(ControllerClass, createStaticNodeCache, informers.nodes.list())
        : informers.nodes,
    });
  }

  /** Runs one sync and returns its writes, followed by the status code if it threw an ApiError. */
  sync(key = 'default/web'): string[] {
    const errors: string[] = [];
    try {
      this.controller.sync(key);
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      errors.push(`throws ${error.code}`);
    }
    return [...this.writes(), ...errors];
  }

  /** Delivers all pending events, then runs one sync. */
  deliverAndSync(): string[] {
    this.cluster.deliver();
    return this.sync();
  }

  writes(): string[] {
    return this.cluster.takeWrites().map(({ verb, key, body, refused }) => {
      const name = verb === 'create' ? undefined : key.replace(/^default\//, '');
      const description = formatWrite(verb, body as object as EndpointSlice, name);
      return refused === undefined ? description : `${description}, rejected with ${refused}`;
    });
  }

  /** Delivers all pending events, then empties the queue and returns its keys. */
  drainQueue(): string[] {
    this.cluster.deliver();
    const keys: string[] = [];
    for (let key = this.queue.get(); key !== undefined; key = this.queue.get()) {
      keys.push(key);
      this.queue.done(key);
    }
    return keys.sort();
  }

  slices(): Stored<EndpointSlice>[] {
    return this.cluster.server.list('endpointslices').items;
  }

  /** Formats each slice as `8080 abc`, sorted. */
  summarizeSlices(): string[] {
    return this.slices()
      .map((each) => `${formatPorts(each)} ${formatLetters(each)}`)
      .sort();
  }

  endpoints(): Endpoint[] {
    return this.slices().flatMap((each) => each.endpoints);
  }

  #spyOnExpectations(): Expectations {
    const { expectations, expectationLog, cluster } = this;
    const log = (text: string) =>
      expectationLog.push(`${text} after ${cluster.writes.length} writes`);
    return {
      expectCreations: (key, count) => {
        log(`expects ${count}`);
        expectations.expectCreations(key, count);
      },
      creationObserved: (key) => {
        log(`observes ${key}`);
        expectations.creationObserved(key);
      },
      forget: (key) => {
        log(`forgets ${key}`);
        expectations.forget(key);
      },
      expectDeletions: (key, children) => expectations.expectDeletions(key, children),
      deletionObserved: (key, child) => expectations.deletionObserved(key, child),
      satisfied: (key) => expectations.satisfied(key),
    };
  }
}

/**
 * Creates a fixed node cache. It runs in the controller's sandbox, because the controller looks up
 * a node for every Pod.
 */
function createStaticNodeCache(nodes: Stored<Node>[]): Informer<Node> {
  return {
    get: (_, name) => nodes.find(({ metadata }) => metadata.name === name),
    list: () => [...nodes],
    hasSynced: () => true,
    addEventHandler: () => {},
  };
}

/** Wraps an informer so that it never calls event handlers. */
function withoutEvents<T extends KubernetesObject>(informer: Informer<T>): Informer<T> {
  return {
    get: (...args) => informer.get(...args),
    list: (...args) => informer.list(...args),
    hasSynced: () => informer.hasSynced(),
    addEventHandler: () => {},
  };
}
