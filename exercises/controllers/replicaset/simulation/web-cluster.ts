import {
  apiResources,
  type Client,
  forbidden,
  formatTime,
  type ObjectEvent,
  type Pod,
  type ReplicaSet,
  type Stored,
} from 'course/kit';
import { RelayClient, SmallCluster, WriteLog } from '#small-cluster';

export const nodeNames = ['node-1', 'node-2'];
/** The namespace's quota. It keeps a runaway controller within the picture. */
export const maxPods = 12;
const letters = 'abcdefghijklmnopqrstuvwxyz';

/** Returns the value of a Pod's only label. */
export function appOf({ metadata }: Pod): string {
  return metadata?.labels?.app ?? '';
}

/** A cluster with the ReplicaSet `web`, whose Pods start and stop instantly. */
export class WebCluster extends SmallCluster {
  readonly log = new WriteLog(this.server, () => this.server.revision);
  /** The controller's client. */
  readonly client: Client = new RelayClient(this.server, (request, execute) =>
    this.log.record('controller', request, () =>
      request.verb === 'create' && request.resource === 'pods'
        ? (this.#startPod(request.body as Pod) as never)
        : execute(),
    ),
  );
  readonly cache = this.informer('pods');
  readonly #watch = this.server.watch('pods', '', {});
  readonly #inTransit: ObjectEvent<Pod>[] = [];
  #createdCount = 0;

  constructor(replicas: number) {
    super();
    const labels = { app: 'web' };
    const containers = [{ name: 'web', image: 'web' }];
    const spec = { containers, terminationGracePeriodSeconds: 0 };
    this.server.place('replicasets', {
      metadata: { name: 'web' },
      spec: {
        replicas,
        selector: { matchLabels: labels },
        template: { metadata: { labels }, spec },
      },
    });
  }

  get replicaSet(): Stored<ReplicaSet> {
    return this.server.get('replicasets', 'default', 'web');
  }

  /** Oldest first. */
  get pods(): Stored<Pod>[] {
    return this.server.list('pods').items;
  }

  /** The events that haven't reached the cache yet, oldest first. */
  get inTransit(): readonly ObjectEvent<Pod>[] {
    this.#inTransit.push(...(this.#watch.drain() as ObjectEvent<Pod>[]));
    return this.#inTransit;
  }

  /** Delivers the oldest event to the cache, and returns it. */
  deliverNext(): ObjectEvent<Pod> | undefined {
    if (this.inTransit.length === 0) return undefined;
    this.cache.deliver(1);
    return this.#inTransit.shift();
  }

  /** Stores a Pod that's already running, so that its start is a single event. */
  #startPod(pod: Pod): Stored<Pod> {
    const { pods } = this;
    if (pods.length >= maxPods) throw forbidden(apiResources.pods, '', 'exceeded quota');
    const countOn = (node: string) => pods.filter(({ spec }) => spec?.nodeName === node).length;
    const nodeName = nodeNames.toSorted((a, b) => countOn(a) - countOn(b))[0]!;
    const lastTransitionTime = formatTime(this.clock.now());
    return this.server.place('pods', {
      metadata: { ...pod.metadata, name: this.#nextName() },
      spec: { ...pod.spec!, nodeName },
      status: {
        phase: 'Running',
        conditions: [{ type: 'Ready', status: 'True', lastTransitionTime }],
      },
    });
  }

  /** Returns `web-a` to `web-z`, then `web-a1` and so on. They're easier to follow than random names. */
  #nextName(): string {
    const index = this.#createdCount++;
    return `web-${letters[index % letters.length]}${Math.floor(index / letters.length) || ''}`;
  }
}
