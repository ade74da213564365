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

type StoredReplicaSet = Stored<ReplicaSet>;

/** Optional settings for a `World`, including the Deployment's initial status. */
export interface WorldOptions extends Pick<Deployment, 'status'> {
  /** Extra metadata for the Deployment. */
  readonly metadata?: Deployment['metadata'];
  /**
   * Whether informers call the controller's event handlers, which fill the queue. Calls across the
   * sandbox boundary are slow, so enable this only to test the handlers.
   */
  readonly withHandlers?: boolean;
  /** Whether step descriptions include the revision. Learner code never writes one. */
  readonly showRevisions?: boolean;
  /** The controller under test. Defaults to the learner's class. */
  readonly ControllerClass?: new (
    options: DeploymentControllerOptions,
  ) => Controller;
}

/**
 * A simulated cluster with the Deployment `web`, whose template has the image v2, and its
 * controller. Nothing runs by itself: the test triggers each sync, and stands in for the ReplicaSet
 * controller with `updateReplicaSetStatuses`. A "step" is the text description of a write to a
 * ReplicaSet.
 */
export class World {
  readonly cluster = new FakeCluster(manualClock(startMs));
  readonly queue = this.cluster.queue();
  readonly #controller: Controller;
  readonly #showRevisions: boolean;
  /** A description of each sync. A failure shows the last one. */
  readonly #syncLog: string[] = [];

  constructor(
    deploymentOptions: DeploymentOptions,
    sets: readonly ReplicaSet[] = [],
    options: WorldOptions = {},
  ) {
    const { cluster, queue } = this;
    const {
      metadata,
      withHandlers,
      showRevisions,
      ControllerClass = DeploymentController,
      ...initialState
    } = options;
    this.#showRevisions = showRevisions === true;
    const deployment = createDeployment({ template: createTemplate('v2'), ...deploymentOptions });
    deployment.spec!.selector = { matchLabels: { app: 'web' } };
    const fullMetadata = { ...deployment.metadata, uid: 'uid-web', ...metadata };
    cluster.server.place('deployments', { ...deployment, ...initialState, metadata: fullMetadata });
    for (const set of sets) cluster.server.place('replicasets', ownedByDeployment(set));
    const informer = <R extends ResourceName>(resource: R) =>
      withHandlers ? cluster.informer(resource) : withoutHandlers(cluster.informer(resource));
    this.#controller = new ControllerClass({
      client: cluster.client,
      clock: cluster.clock,
      events: cluster.events,
      queue,
      deployments: informer('deployments'),
      replicaSets: informer('replicasets'),
      pods: informer('pods'),
    });
    attachCalls(() => this.#syncLog.slice(-1));
  }

  /** Brings the informer caches up to date, then runs one sync. */
  sync(key = 'default/web'): SyncResult {
    this.cluster.deliver();
    return this.syncWithStaleCache(key);
  }

  /** Runs one sync without updating the informer caches. */
  syncWithStaleCache(key = 'default/web'): SyncResult {
    const { writes } = this.cluster;
    const objects = this.#describeObjects(key);
    const { length } = writes;
    try {
      return this.#controller.sync(key);
    } finally {
      const steps = describeSteps(writes.slice(length)).map((step) => `the sync wrote: ${step}`);
      this.#syncLog.push(describeCall(`sync('${key}')`, [...objects, ...steps]));
    }
  }

  /** Runs one sync and returns descriptions of its writes to ReplicaSets. */
  step(key?: string): string[] {
    this.sync(key);
    return this.takeSteps();
  }

  /**
   * Returns descriptions of the writes to ReplicaSets since the last call, such as
   * `web-1 gets size 8`.
   */
  takeSteps(): string[] {
    return describeSteps(this.cluster.takeWrites(), this.#showRevisions);
  }

  /** Delivers pending watch events, then empties the queue and returns its keys. */
  drainQueue(): string[] {
    this.cluster.deliver();
    const keys: string[] = [];
    for (let key = this.queue.get(); key !== undefined; key = this.queue.get()) {
      keys.push(key);
      this.queue.done(key);
    }
    return keys;
  }

  /** Syncs until a sync writes nothing. Throws after 20 syncs. */
  syncUntilStable(): void {
    for (let syncs = 0; syncs < 20; syncs++) {
      const { length } = this.cluster.writes;
      this.sync();
      if (this.cluster.writes.length === length) return;
    }
    throw new Error('the controller never converges: it wrote something in each of 20 syncs');
  }

  /**
   * Updates each ReplicaSet's status as if all its Pods existed. They're available unless
   * `isBroken` returns true.
   */
  updateReplicaSetStatuses(isBroken: (set: StoredReplicaSet) => boolean = () => false): void {
    for (const set of this.replicaSets()) {
      const replicas = set.spec?.replicas ?? 1;
      const { generation: observedGeneration } = set.metadata;
      const availableReplicas = isBroken(set) ? 0 : replicas;
      const status = { replicas, readyReplicas: availableReplicas, availableReplicas };
      this.cluster.server.updateStatus('replicasets', {
        ...set,
        status: { ...status, observedGeneration },
      });
    }
  }

  /**
   * Alternates status updates and syncs until nothing changes, for at most 16 rounds. Calls
   * `onRound` after each.
   */
  runRollout(isBroken?: (set: StoredReplicaSet) => boolean, onRound: () => void = () => {}): void {
    for (let round = 0; round < 16; round++) {
      const { resourceVersion } = this.cluster.server.list('replicasets').metadata;
      this.updateReplicaSetStatuses(isBroken);
      this.sync();
      onRound();
      if (this.cluster.server.list('replicasets').metadata.resourceVersion === resourceVersion)
        return;
    }
  }

  /** Edits the Deployment's spec, like `kubectl edit`. */
  edit(change: (spec: NonNullable<Deployment['spec']>) => void): void {
    const { server } = this.cluster;
    const deployment = server.get('deployments', 'default', 'web');
    change(deployment.spec!);
    server.update('deployments', deployment);
  }

  /** Describes the Deployment with this key, and the ReplicaSets and Pods in its namespace. */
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

  replicaSets(): StoredReplicaSet[] {
    return this.cluster.server.list('replicasets').items;
  }

  /** Returns the sizes keyed by image rather than by hashed name: `{ v1: 8, v2: 3 }`. */
  sizes(): Record<string, number> {
    return Object.fromEntries(
      this.replicaSets().map((set) => [imageOf(set), set.spec?.replicas ?? 1]),
    );
  }

  status(): DeploymentStatus {
    return this.cluster.server.get('deployments', 'default', 'web').status ?? {};
  }

  /** Returns a condition's status and reason, such as `True NewReplicaSetAvailable`, or `none`. */
  condition(type: string): string {
    const condition = this.status().conditions?.find((each) => each.type === type);
    return condition ? `${condition.status} ${condition.reason}` : 'none';
  }
}

/** Wraps an informer so that event handlers are never registered. */
function withoutHandlers<T extends KubernetesObject>(informer: Informer<T>): Informer<T> {
  return {
    get: (...args) => informer.get(...args),
    list: (...args) => informer.list(...args),
    hasSynced: () => informer.hasSynced(),
    addEventHandler: () => {},
  };
}

/** Returns a copy of the ReplicaSet that is controlled by the Deployment `web`. */
export function ownedByDeployment(set: ReplicaSet, uid = 'uid-web'): ReplicaSet {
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

/** Builds a Pod that is controlled by the named ReplicaSet. */
export function podOwnedBy(name: string, set: string, phase?: string): Pod {
  const ownerReferences = [{ ...ownerReferenceTo(set), controller: true }];
  return {
    metadata: { name, namespace: 'default', ownerReferences },
    ...(phase && { status: { phase } }),
  };
}

/** Builds a non-controller owner reference to the named ReplicaSet. */
export function ownerReferenceTo(set: string): OwnerReference {
  return { apiVersion: 'apps/v1', kind: 'ReplicaSet', name: set, uid: `uid-${set}` };
}

export function imageOf({ spec }: ReplicaSet): string {
  return spec?.template?.spec?.containers[0]?.image ?? '';
}

/** Describes each write to a ReplicaSet: `web-1 gets size 8`. */
function describeSteps(writes: readonly Write[], showRevisions = false): string[] {
  const steps = writes.filter(({ resource }) => resource === 'replicasets');
  return steps.map(({ verb, key, body, refused }) => {
    const name = maskGeneratedName(key.split('/')[1] ?? '');
    const verbPhrase = verb === 'create' ? 'is created with' : 'gets';
    const change =
      verb === 'delete'
        ? 'is deleted'
        : `${verbPhrase} ${describeSize(body as ReplicaSet, showRevisions)}`;
    return `${name} ${change}${refused === undefined ? '' : `, refused with ${refused}`}`;
  });
}

/** Describes a Pod for a failure message: `Pod a: Running, being deleted, controller old`. */
function describePod(pod: Pod): string {
  const { name, deletionTimestamp } = pod.metadata ?? {};
  const deletionNote = deletionTimestamp ? ', being deleted' : '';
  const owner = controllerOf(pod)?.name ?? 'none';
  return `Pod ${name}: ${pod.status?.phase ?? 'no phase'}${deletionNote}, controller ${owner}`;
}

/** Replaces a name that the stub generated, because tests must not depend on its hash suffix. */
function maskGeneratedName(name: string): string {
  return name.replace(/^web-[0-9a-f]{10}$/, 'the new one');
}

function describeSize({ spec, metadata }: ReplicaSet, showRevisions: boolean): string {
  const revision = showRevisions
    ? metadata?.annotations?.[`${annotationPrefix}/revision`]
    : undefined;
  return `size ${spec?.replicas}${revision === undefined ? '' : ` revision ${revision}`}`;
}

/** Runs `action` and describes the `ApiError` that it throws, if any. Rethrows other errors. */
export function describeOutcome(action: () => unknown): string {
  try {
    action();
    return 'nothing was thrown';
  } catch (error) {
    if (error instanceof ApiError) return `${error.code} ${error.reason}`;
    throw error;
  }
}

/**
 * Returns a `checkLimits` callback that records a violation if there are too many Pods or too few
 * available ones.
 */
export function trackLimitViolations(world: World, maxPods: number, minAvailable: number) {
  const violations: string[] = [];
  const checkLimits = () => {
    const sets = world.replicaSets();
    const total = sumOf(sets, sizeOf);
    const available = sumOf(sets, (set) => Math.min(sizeOf(set), availablePods(set)));
    if (total > maxPods || available < minAvailable) violations.push(JSON.stringify(world.sizes()));
  };
  return { violations, checkLimits };
}
