import {
  ApiError,
  availablePods,
  type Controller,
  controllerOf,
  type Deployment,
  type DeploymentStatus,
  type Informer,
  type KubernetesObject,
  keyOf,
  manualClock,
  type OwnerReference,
  type Pod,
  type ReplicaSet,
  type ResourceName,
  type Stored,
  type SyncResult,
  sizeOf,
  splitKey,
  sumOf,
} from 'course/kit';
import {
  DeploymentController,
  type DeploymentControllerOptions,
} from '#exercise/controllers/deployment-rollout';
import { attachCalls, FakeCluster, type Write } from '#suite';
import { describeCall, describeDeployment, describeReplicaSet } from './describe.ts';
import {
  annotationPrefix,
  createDeployment,
  createTemplate,
  type DeploymentOptions,
  startMs,
} from './objects.ts';

type Read = Stored<ReplicaSet>;

/** What else a World may begin with. */
export interface Beginning extends Pick<Deployment, 'status'> {
  /** More of the Deployment's metadata. */
  readonly metadata?: Deployment['metadata'];
  /** True: informers tell the controller's handlers, and the queue fills. Each call out of the box costs, so only where a test is about it. */
  readonly handled?: boolean;
  /** True: a step tells the revision, too. Learners never write one. */
  readonly revisions?: boolean;
  /** What is tested; the learner's class when absent. */
  readonly Part?: new (
    options: DeploymentControllerOptions,
  ) => Controller;
}

/** The Deployment `web` in a cluster whose ReplicaSets do what they should, or what a test says. */
export class World {
  readonly cluster = new FakeCluster(manualClock(startMs));
  readonly queue = this.cluster.queue();
  readonly #controller: Controller;
  readonly #revisions: boolean;
  /** Each sync in words. */
  readonly #syncs: string[] = [];

  constructor(
    wish: DeploymentOptions,
    sets: readonly ReplicaSet[] = [],
    beginning: Beginning = {},
  ) {
    const { cluster, queue } = this;
    const { metadata, handled, revisions, Part = DeploymentController, ...before } = beginning;
    this.#revisions = revisions === true;
    const usual = createDeployment({ template: createTemplate('v2'), ...wish });
    usual.spec!.selector = { matchLabels: { app: 'web' } };
    const named = { ...usual.metadata, uid: 'uid-web', ...metadata };
    cluster.server.place('deployments', { ...usual, ...before, metadata: named });
    for (const set of sets) cluster.server.place('replicasets', owned(set));
    const informer = <R extends ResourceName>(resource: R) =>
      handled ? cluster.informer(resource) : deaf(cluster.informer(resource));
    this.#controller = new Part({
      client: cluster.client,
      clock: cluster.clock,
      events: cluster.events,
      queue,
      deployments: informer('deployments'),
      replicaSets: informer('replicasets'),
      pods: informer('pods'),
    });
    attachCalls(() => this.#syncs);
  }

  /** The caches catch up, then one sync. */
  sync(key = 'default/web'): SyncResult {
    this.cluster.deliver();
    return this.syncAtOnce(key);
  }

  /** One sync with caches as they are. */
  syncAtOnce(key = 'default/web'): SyncResult {
    const { writes } = this.cluster;
    const objects = this.#describeObjects(key);
    const { length } = writes;
    try {
      return this.#controller.sync(key);
    } finally {
      const steps = describeSteps(writes.slice(length)).map((step) => `your code wrote: ${step}`);
      this.#syncs.push(describeCall(`sync('${key}')`, [...objects, ...steps]));
    }
  }

  /** One sync, and what it wrote to ReplicaSets. */
  step(key?: string): string[] {
    this.sync(key);
    return this.takeSteps();
  }

  /** What was written to ReplicaSets since the last question: `web-1 gets size 8`. */
  takeSteps(): string[] {
    return describeSteps(this.cluster.takeWrites(), this.#revisions);
  }

  /** The events arrive; the keys that are then in the queue, which is empty afterwards. */
  woken(): string[] {
    this.cluster.deliver();
    const keys: string[] = [];
    for (let key = this.queue.get(); key !== undefined; key = this.queue.get()) {
      keys.push(key);
      this.queue.done(key);
    }
    return keys;
  }

  /** Syncs until one writes nothing. */
  rest(): void {
    for (let syncs = 0; syncs < 20; syncs++) {
      const { length } = this.cluster.writes;
      this.sync();
      if (this.cluster.writes.length === length) return;
    }
    throw new Error('the controller never converges: it wrote something in each of 20 syncs');
  }

  /** The ReplicaSet controller reports: all Pods that it should have, those of `broken` names never available. */
  report(broken: (set: Read) => boolean = () => false): void {
    for (const set of this.sets()) {
      const replicas = set.spec?.replicas ?? 1;
      const { generation: observedGeneration } = set.metadata;
      const availableReplicas = broken(set) ? 0 : replicas;
      const status = { replicas, readyReplicas: availableReplicas, availableReplicas };
      this.cluster.server.updateStatus('replicasets', {
        ...set,
        status: { ...status, observedGeneration },
      });
    }
  }

  /** Reports and syncs in turn until nothing changes. `watch` sees the cluster after each turn. */
  roll(broken?: (set: Read) => boolean, watch: () => void = () => {}): void {
    for (let turn = 0; turn < 16; turn++) {
      const { resourceVersion } = this.cluster.server.list('replicasets').metadata;
      this.report(broken);
      this.sync();
      watch();
      if (this.cluster.server.list('replicasets').metadata.resourceVersion === resourceVersion)
        return;
    }
  }

  /** As `kubectl edit` would. */
  edit(change: (spec: NonNullable<Deployment['spec']>) => void): void {
    const { server } = this.cluster;
    const deployment = server.get('deployments', 'default', 'web');
    change(deployment.spec!);
    server.update('deployments', deployment);
  }

  /** The Deployment with this key, and all that is in its namespace besides. */
  #describeObjects(key: string): string[] {
    const { server } = this.cluster;
    const { namespace } = splitKey(key);
    const deployment = server.list('deployments').items.find((each) => keyOf(each) === key);
    return [
      describeDeployment(deployment ?? {}),
      ...server.list('replicasets', namespace).items.map(describeReplicaSet),
      ...server.list('pods', namespace).items.map(describePod),
    ];
  }

  sets(): Read[] {
    return this.cluster.server.list('replicasets').items;
  }

  /** Sizes by image, so that names with a hash do not matter: `{ v1: 8, v2: 3 }`. */
  sizes(): Record<string, number> {
    return Object.fromEntries(this.sets().map((set) => [imageOf(set), set.spec?.replicas ?? 1]));
  }

  status(): DeploymentStatus {
    return this.cluster.server.get('deployments', 'default', 'web').status ?? {};
  }

  /** `True NewReplicaSetAvailable`, or `none`. */
  condition(type: string): string {
    const found = this.status().conditions?.find((each) => each.type === type);
    return found ? `${found.status} ${found.reason}` : 'none';
  }
}

/** An informer that tells nobody. */
function deaf<T extends KubernetesObject>(informer: Informer<T>): Informer<T> {
  return {
    get: (...args) => informer.get(...args),
    list: (...args) => informer.list(...args),
    hasSynced: () => informer.hasSynced(),
    addEventHandler: () => {},
  };
}

/** A ReplicaSet of `web`. */
export function owned(set: ReplicaSet, uid = 'uid-web'): ReplicaSet {
  const owner = { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web', uid, controller: true };
  const metadata = { namespace: 'default', uid: `uid-${set.metadata?.name}`, ...set.metadata };
  const status = { replicas: 0, observedGeneration: 1, ...set.status };
  const spec = { ...set.spec!, template: set.spec?.template ?? createTemplate('v1') };
  return {
    kind: 'ReplicaSet',
    ...set,
    spec,
    status,
    metadata: { ...metadata, ownerReferences: [owner] },
  };
}

/** A Pod of that ReplicaSet. */
export function podOf(name: string, set: string, phase?: string): Pod {
  const ownerReferences = [{ ...ownerOf(set), controller: true }];
  return {
    metadata: { name, namespace: 'default', ownerReferences },
    ...(phase && { status: { phase } }),
  };
}

/** A reference to a ReplicaSet that does not say that it is the controller. */
export function ownerOf(set: string): OwnerReference {
  return { apiVersion: 'apps/v1', kind: 'ReplicaSet', name: set, uid: `uid-${set}` };
}

export function imageOf({ spec }: ReplicaSet): string {
  return spec?.template?.spec?.containers[0]?.image ?? '';
}

/** What was written to ReplicaSets: `web-1 gets size 8`. */
function describeSteps(writes: readonly Write[], revisions = false): string[] {
  const steps = writes.filter(({ resource }) => resource === 'replicasets');
  return steps.map(({ verb, key, body, refused }) => {
    const name = shorten(key.split('/')[1] ?? '');
    const how = verb === 'create' ? 'is created with' : 'gets';
    const done =
      verb === 'delete' ? 'is deleted' : `${how} ${describeSize(body as ReplicaSet, revisions)}`;
    return `${name} ${done}${refused === undefined ? '' : `, refused with ${refused}`}`;
  });
}

/** `a: Running, being deleted, controller old` */
function describePod(pod: Pod): string {
  const { name, deletionTimestamp } = pod.metadata ?? {};
  const leaving = deletionTimestamp ? ', being deleted' : '';
  const owner = controllerOf(pod)?.name ?? 'none';
  return `Pod ${name}: ${pod.status?.phase ?? 'no phase'}${leaving}, controller ${owner}`;
}

/** A name that the stub made ends with a hash, which no test may depend on. */
function shorten(name: string): string {
  return name.replace(/^web-[0-9a-f]{10}$/, 'the new one');
}

function describeSize({ spec, metadata }: ReplicaSet, revisions: boolean): string {
  const revision = revisions ? metadata?.annotations?.[`${annotationPrefix}/revision`] : undefined;
  return `size ${spec?.replicas}${revision === undefined ? '' : ` revision ${revision}`}`;
}

/** How a call ended, in words. Errors that no client throws come out. */
export function nameOutcome(work: () => unknown): string {
  try {
    work();
    return 'nothing was thrown';
  } catch (error) {
    if (error instanceof ApiError) return `${error.code} ${error.reason}`;
    throw error;
  }
}

/** Notes the moments with more than `most` Pods, or fewer than `least` available. */
export function watchLimits(world: World, most: number, least: number) {
  const broken: string[] = [];
  const watch = () => {
    const sets = world.sets();
    const total = sumOf(sets, sizeOf);
    const available = sumOf(sets, (set) => Math.min(sizeOf(set), availablePods(set)));
    if (total > most || available < least) broken.push(JSON.stringify(world.sizes()));
  };
  return { broken, watch };
}
