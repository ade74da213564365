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
import { buildPod, isActive, listOwnedPods, msUntilAvailable, revisionLabel } from '#small-cluster';
import type { ClusterParts } from '../../parts.ts';
import type { FailedPodBackOff } from './failed-pod-back-off.ts';
import { tolerationsOf } from './view-node.ts';

/** What DaemonPods work with. */
export interface DaemonPodsOptions {
  readonly client: Client;
  readonly clock: Clock;
  readonly events: EventRecorder;
  readonly part: Pick<ClusterParts['controllers/daemonset'], 'pinToNode'>;
}

/** The Pods of one DaemonSet during one sync. A refusal does not end the work; `finish` throws the first one. */
export class DaemonPods {
  readonly #given: DaemonPodsOptions;
  readonly #backOff: FailedPodBackOff;
  readonly #set: Stored<DaemonSet>;
  /** The name of the newest template. */
  readonly #revision: string;
  readonly #errors: unknown[] = [];
  /** After how many milliseconds it is worth looking again. */
  readonly #waits: number[] = [];

  constructor(
    given: DaemonPodsOptions,
    backOff: FailedPodBackOff,
    set: Stored<DaemonSet>,
    revision: string,
  ) {
    this.#given = given;
    this.#backOff = backOff;
    this.#set = set;
    this.#revision = revision;
  }

  /** All Pods but those that have ended and are being deleted, which keep no place on their node. */
  list(): Stored<Pod>[] {
    const hasLeft = ({ metadata, status }: Stored<Pod>) =>
      metadata.deletionTimestamp && ['Succeeded', 'Failed'].includes(status?.phase ?? '');
    return listOwnedPods(this.#given.client, this.#set).filter((pod) => !hasLeft(pod));
  }

  /** One Pod for each node that has any, by the node's name: one that stays rather than one that is being deleted. */
  listByNode(): Map<string, DaemonPod> {
    const pods = this.list();
    const staying = pods.filter(({ metadata }) => !metadata.deletionTimestamp);
    return new Map([...pods, ...staying].map((pod) => [targetNode(pod), this.#describe(pod)]));
  }

  #describe(pod: Stored<Pod>): DaemonPod {
    const { deletionTimestamp, labels } = pod.metadata;
    const wait = msUntilAvailable(pod, this.#set.spec!.minReadySeconds, this.#given.clock.now());
    if (wait > 0) this.#waits.push(wait);
    return {
      pod,
      isOld: !deletionTimestamp && labels?.[revisionLabel] !== this.#revision,
      isAvailable: isActive(pod) && wait === 0,
    };
  }

  /** Creates a Pod for each of these nodes, few at first. */
  create(nodes: readonly string[]): void {
    const left = [...nodes];
    const { error } = slowStart(nodes.length, () => this.#createFor(left.shift()!));
    if (error) this.#errors.push(error);
  }

  /** The scheduler places the Pod, and has no choice. */
  #createFor(node: string): void {
    const { client, events, part } = this.#given;
    const set = this.#set;
    const labels = { [revisionLabel]: this.#revision };
    const name = { generateName: `${set.metadata.name}-`, labels };
    const { spec, ...pod } = buildPod(set, set.spec!.template, name);
    const affinity = part.pinToNode(spec!.affinity, node);
    const tolerations = tolerationsOf(spec!);
    try {
      const made = client.create('pods', { ...pod, spec: { ...spec!, affinity, tolerations } });
      events.event(set, 'Normal', 'SuccessfulCreate', `Created pod: ${made.metadata.name}`);
    } catch (error) {
      events.event(set, 'Warning', 'FailedCreate', `Error creating: ${(error as Error).message}`);
      throw error;
    }
  }

  /** Deletes those of these Pods that are not being deleted yet, and that have not failed too soon again. */
  delete(pods: readonly Stored<Pod>[]): void {
    for (const pod of pods)
      if (!pod.metadata.deletionTimestamp && !this.#mustWait(pod)) this.#deleteNow(pod);
  }

  /** A node on which Pods fail again and again gets new ones more and more slowly. A new template begins anew. */
  #mustWait(pod: Stored<Pod>): boolean {
    if (pod.status?.phase !== 'Failed') return false;
    const { uid, generation } = this.#set.metadata;
    const key = [uid, generation, targetNode(pod)].join('/');
    const left = this.#backOff.tryDelete(key, this.#given.clock.now());
    if (left > 0) this.#waits.push(left);
    return left > 0;
  }

  #deleteNow({ metadata: { namespace = '', name } }: Stored<Pod>): void {
    const { client, events } = this.#given;
    try {
      client.delete('pods', namespace, name);
      events.event(this.#set, 'Normal', 'SuccessfulDelete', `Deleted pod: ${name}`);
    } catch (error) {
      if (!(error instanceof ApiError && error.code === 404)) this.#errors.push(error);
    }
  }

  /** Whether the apiserver has refused something in this sync. */
  get wasRefused(): boolean {
    return this.#errors.length > 0;
  }

  /** Throws the first refusal, or says when to look again. */
  finish(): SyncResult {
    if (this.#errors.length > 0) throw this.#errors[0];
    const next = Math.min(...this.#waits);
    return Number.isFinite(next) ? { requeueAfterMs: next } : undefined;
  }
}
