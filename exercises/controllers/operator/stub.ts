import {
  type Clock,
  type ConfigMap,
  type Controller,
  type Deployment,
  type Informer,
  NotImplemented,
  type OperatorClient,
  type Service,
  type SyncResult,
  type Website,
  type WorkQueue,
} from 'course/kit';

/** The operator's dependencies. A restart replaces all of them. */
export interface OperatorDependencies {
  /** Sends requests directly to the apiserver. */
  readonly client: OperatorClient;
  /** Caches covering all namespaces. They're filled before the first `sync`, but any of them may lag. */
  readonly informers: {
    readonly websites: Informer<Website>;
    readonly configmaps: Informer<ConfigMap>;
    readonly deployments: Informer<Deployment>;
    readonly services: Informer<Service>;
  };
  /** `sync` is called for each key you add. You decide what a key means. */
  readonly queue: WorkQueue;
  readonly clock: Clock;
}

/** Makes the cluster match its Websites. The design is up to you. */
export class WebsiteOperator implements Controller {
  constructor(given: OperatorDependencies) {
    throw new NotImplemented('WebsiteOperator');
  }

  /** If this throws an ApiError, it's retried later with the same key. */
  sync(key: string): SyncResult {
    throw new NotImplemented('sync');
  }
}
