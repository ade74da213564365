import {
  ControllerExpectations,
  type Expectations,
  type ManualClock,
  manualClock,
  type ResourceName,
  type ResourceTypes,
} from 'course/kit';
import { SmallInformer } from './controller/small-informer.ts';
import { SmallQueue } from './controller/small-queue.ts';
import { SmallServer } from './store/small-server.ts';

/**
 * An in-memory cluster for running one controller at a time. It has an apiserver, informers whose
 * caches lag until `deliver`, work queues and a manual clock. Use `server` to act as everything
 * else: users, kubelets and other controllers.
 */
export class SmallCluster {
  readonly clock: ManualClock;
  readonly server: SmallServer;
  readonly #informers = new Map<ResourceName, SmallInformer<object>>();

  constructor(clock: ManualClock = manualClock()) {
    this.clock = clock;
    this.server = new SmallServer(clock);
  }

  /** Returns a resource's shared informer. It's empty and unsynced until the first `deliver`. */
  informer<R extends ResourceName>(resource: R): SmallInformer<ResourceTypes[R]> {
    const { server } = this;
    const source = {
      list: () => server.list(resource),
      watch: (options: object) => server.watch(resource, '', options),
    };
    const informer = this.#informers.get(resource) ?? new SmallInformer<object>(source as never);
    this.#informers.set(resource, informer);
    return informer as unknown as SmallInformer<ResourceTypes[R]>;
  }

  queue(): SmallQueue {
    return new SmallQueue(this.clock);
  }

  expectations(): Expectations {
    return new ControllerExpectations(this.clock);
  }

  /**
   * Delivers the pending events to these resources' informers, or to all informers if none is
   * named. Returns the number delivered.
   */
  deliver(...resources: ResourceName[]): number {
    const names = resources.length > 0 ? resources : [...this.#informers.keys()];
    return names.reduce((sum, name) => sum + this.informer(name).deliver(), 0);
  }
}
