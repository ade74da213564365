import {
  ApiError,
  type Client,
  type Clock,
  type DaemonSet,
  type EventRecorder,
  type Pod,
  type Stored,
  type SyncResult,
  slowStart,
  targetNode,
} from 'course/kit';
import type { DaemonPod } from '#exercise/controllers/daemonset';
import {
  buildPod,
  isActive,
  listOwnedPods,
  msUntilAvailable,
  revisionLabel,
} from '#kubernetes-logic';
import type { ClusterParts } from '../../parts.ts';
import { getDaemonPodTolerations } from './daemon-node.ts';
import type { FailedPodBackOff } from './failed-pod-back-off.ts';

export interface DaemonPodsOptions {
  readonly client: Client;
  readonly clock: Clock;
  readonly events: EventRecorder;
  readonly part: Pick<ClusterParts['controllers/daemonset'], 'pinToNode'>;
}

/**
 * Creates and deletes one DaemonSet's Pods during a single sync. API errors don't abort the sync.
 * Instead, `finish` throws the first one.
 */
export class DaemonPods {
  readonly #options: DaemonPodsOptions;
  readonly #backOff: FailedPodBackOff;
  readonly #set: Stored<DaemonSet>;
  /** Identifies the current template revision. */
  readonly #revision: string;
  readonly #errors: unknown[] = [];
  /** Delays after which another sync would be useful. */
  readonly #requeueDelaysMs: number[] = [];

  constructor(
    options: DaemonPodsOptions,
    backOff: FailedPodBackOff,
    set: Stored<DaemonSet>,
    revision: string,
  ) {
    this.#options = options;
    this.#backOff = backOff;
    this.#set = set;
    this.#revision = revision;
  }

  /**
   * Lists the DaemonSet's Pods, except for finished ones that are being deleted, which no longer
   * occupy their node.
   */
  list(): Stored<Pod>[] {
    const isGone = ({ metadata, status }: Stored<Pod>) =>
      metadata.deletionTimestamp && ['Succeeded', 'Failed'].includes(status?.phase ?? '');
    return listOwnedPods(this.#options.client, this.#set).filter((pod) => !isGone(pod));
  }

  /** Returns one Pod per node, keyed by node name, preferring a Pod that isn't being deleted. */
  listByNode(): Map<string, DaemonPod> {
    const pods = this.list();
    const notDeleting = pods.filter(({ metadata }) => !metadata.deletionTimestamp);
    return new Map(
      [...pods, ...notDeleting].map((pod) => [targetNode(pod), this.#toDaemonPod(pod)]),
    );
  }

  #toDaemonPod(pod: Stored<Pod>): DaemonPod {
    const { deletionTimestamp, labels } = pod.metadata;
    const waitMs = msUntilAvailable(
      pod,
      this.#set.spec!.minReadySeconds,
      this.#options.clock.now(),
    );
    if (waitMs > 0) this.#requeueDelaysMs.push(waitMs);
    return {
      pod,
      isOld: !deletionTimestamp && labels?.[revisionLabel] !== this.#revision,
      isAvailable: isActive(pod) && waitMs === 0,
    };
  }

  /** Creates a Pod for each node, in slow-start batches. */
  create(nodes: readonly string[]): void {
    const remaining = [...nodes];
    const { error } = slowStart(nodes.length, () => this.#createOnNode(remaining.shift()!));
    if (error) this.#errors.push(error);
  }

  /** Creates a Pod whose node affinity leaves the scheduler only this node. */
  #createOnNode(node: string): void {
    const { client, events, part } = this.#options;
    const set = this.#set;
    const labels = { [revisionLabel]: this.#revision };
    const metadata = { generateName: `${set.metadata.name}-`, labels };
    const { spec, ...pod } = buildPod(set, set.spec!.template, metadata);
    const affinity = part.pinToNode(spec!.affinity, node);
    const tolerations = getDaemonPodTolerations(spec!);
    try {
      const created = client.create('pods', { ...pod, spec: { ...spec!, affinity, tolerations } });
      events.event(set, 'Normal', 'SuccessfulCreate', `Created pod: ${created.metadata.name}`);
    } catch (error) {
      events.event(set, 'Warning', 'FailedCreate', `Error creating: ${(error as Error).message}`);
      throw error;
    }
  }

  /**
   * Deletes the Pods, skipping those that are already being deleted and failed ones that are in
   * backoff.
   */
  delete(pods: readonly Stored<Pod>[]): void {
    for (const pod of pods) {
      if (!pod.metadata.deletionTimestamp && !this.#isBackingOff(pod)) this.#deleteNow(pod);
    }
  }

  /** Applies exponential backoff to a node whose Pods keep failing. A new template resets it. */
  #isBackingOff(pod: Stored<Pod>): boolean {
    if (pod.status?.phase !== 'Failed') return false;
    const { uid, generation } = this.#set.metadata;
    const key = [uid, generation, targetNode(pod)].join('/');
    const remainingMs = this.#backOff.tryDelete(key, this.#options.clock.now());
    if (remainingMs > 0) this.#requeueDelaysMs.push(remainingMs);
    return remainingMs > 0;
  }

  #deleteNow({ metadata: { namespace = '', name } }: Stored<Pod>): void {
    const { client, events } = this.#options;
    try {
      client.delete('pods', namespace, name);
      events.event(this.#set, 'Normal', 'SuccessfulDelete', `Deleted pod: ${name}`);
    } catch (error) {
      if (error instanceof ApiError && error.code === 404) return;
      const { message } = error as Error;
      events.event(this.#set, 'Warning', 'FailedDelete', `Error deleting: ${message}`);
      this.#errors.push(error);
    }
  }

  /** Whether an API request has failed during this sync. */
  get hasErrors(): boolean {
    return this.#errors.length > 0;
  }

  /** Throws the first error, or returns when to requeue. */
  finish(): SyncResult {
    if (this.#errors.length > 0) throw this.#errors[0];
    const next = Math.min(...this.#requeueDelaysMs);
    return Number.isFinite(next) ? { requeueAfterMs: next } : undefined;
  }
}
