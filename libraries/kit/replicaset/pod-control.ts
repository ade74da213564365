import { ApiError } from '../api-error.ts';
import { bindMethods } from '../bind-methods.ts';
import type { Client } from '../client.ts';
import type { Clock } from '../clock.ts';
import type { EventRecorder } from '../controller/event-recorder.ts';
import type { Lister } from '../controller/informer.ts';
import { controllerOf } from '../controller/object-key.ts';
import type { SyncResult } from '../controller/work-queue.ts';
import { deepEqual } from '../equality.ts';
import type { Pod, ReplicaSet, ReplicaSetStatus, Stored } from '../kubernetes.ts';
import { matchesLabelSelector } from '../selectors.ts';
import { claimPods, type DecidePodClaim } from './claim-pods.ts';
import { podFromTemplate } from './pod-ownership.ts';
import { replicaSetStatus } from './replica-set-status.ts';
import { slowStart } from './slow-start.ts';

/** The dependencies of a PodControl. */
export interface PodControlDeps {
  readonly client: Client;
  readonly replicaSets: Lister<ReplicaSet>;
  readonly pods: Lister<Pod>;
  readonly clock: Clock;
  readonly events: EventRecorder;
}

/**
 * Sends requests and records events for the ReplicaSet controller. It makes no decisions.
 * Upstream: kubernetes v1.32, pkg/controller/controller_utils.go, RealPodControl.
 */
export class PodControl {
  readonly #deps: PodControlDeps;

  constructor(deps: PodControlDeps) {
    bindMethods(this, PodControl);
    this.#deps = deps;
  }

  /**
   * Adopts and releases Pods as `decide` says, and returns the ReplicaSet's own. Calls `decide` for every cached Pod in the
   * namespace. Throws ApiError on a rejected request.
   */
  claim(replicaSet: Stored<ReplicaSet>, decide: DecidePodClaim): Stored<Pod>[] {
    return claimPods(this.#deps.client, this.#deps.pods, replicaSet, decide);
  }

  /**
   * Creates up to `count` Pods in growing batches. `created` is how many succeeded. `error` is the first rejection, after
   * which no new batch starts.
   */
  create(replicaSet: Stored<ReplicaSet>, count: number): { created: number; error?: ApiError } {
    const { client, events } = this.#deps;
    const { done, error } = slowStart(count, () => {
      try {
        const { metadata } = client.create('pods', podFromTemplate(replicaSet));
        events.event(replicaSet, 'Normal', 'SuccessfulCreate', `Created pod: ${metadata.name}`);
      } catch (error) {
        const { message } = asApiError(error);
        events.event(replicaSet, 'Warning', 'FailedCreate', `Error creating: ${message}`);
        throw error;
      }
    });
    return error === undefined ? { created: done } : { created: done, error: asApiError(error) };
  }

  /**
   * Tries to delete each Pod. `refused` holds the Pods that weren't deleted, including any that were already gone. `error`
   * is the first rejection for any other reason.
   */
  delete<T extends Stored<Pod>>(
    replicaSet: Stored<ReplicaSet>,
    pods: readonly T[],
  ): { refused: T[]; error?: ApiError } {
    const { client, events } = this.#deps;
    const refused: T[] = [];
    const errors: ApiError[] = [];
    for (const pod of pods) {
      const { namespace = '', name } = pod.metadata;
      try {
        client.delete('pods', namespace, name);
        events.event(replicaSet, 'Normal', 'SuccessfulDelete', `Deleted pod: ${name}`);
      } catch (error) {
        const { code, message } = asApiError(error);
        refused.push(pod);
        if (code === 404) continue;
        events.event(replicaSet, 'Warning', 'FailedDelete', `Error deleting: ${message}`);
        errors.push(asApiError(error));
      }
    }
    return errors[0] ? { refused, error: errors[0] } : { refused };
  }

  /** Returns the Pods of all ReplicaSets with the same controller, such as a Deployment, or [] if there is no controller. */
  related(replicaSet: Stored<ReplicaSet>): Stored<Pod>[] {
    const { namespace } = replicaSet.metadata;
    const { replicaSets, pods } = this.#deps;
    const owner = controllerOf(replicaSet)?.uid;
    if (owner === undefined) return [];
    const siblings = replicaSets
      .list(namespace)
      .filter((each) => controllerOf(each)?.uid === owner);
    return pods
      .list(namespace)
      .filter(({ metadata }) =>
        siblings.some(({ spec }) => matchesLabelSelector(spec?.selector, metadata.labels)),
      );
  }

  /**
   * Writes the ReplicaSet's status if it has changed. `pods` holds the Pods it claimed. Then throws `failure` if there is
   * one, and otherwise returns when the next ready Pod will become available.
   */
  report(
    replicaSet: Stored<ReplicaSet>,
    pods: readonly Stored<Pod>[],
    failure?: ApiError,
  ): SyncResult {
    const now = this.#deps.clock.now();
    const status = replicaSetStatus(replicaSet, pods, now, failure?.message);
    if (!deepEqual(status, replicaSet.status)) this.#writeStatus(replicaSet, status);
    if (failure) throw failure;
    if (status.availableReplicas === status.readyReplicas) return undefined;
    // Add a second, because API times are whole seconds and a Pod must be ready for longer than the minimum.
    return { requeueAfterMs: ((replicaSet.spec?.minReadySeconds ?? 0) + 1) * 1000 };
  }

  /** Retries once, because a rejection may just mean that our copy is stale. */
  #writeStatus(replicaSet: Stored<ReplicaSet>, status: ReplicaSetStatus): void {
    const { client } = this.#deps;
    const { namespace = '', name } = replicaSet.metadata;
    try {
      client.updateStatus('replicasets', { ...replicaSet, status });
    } catch (error) {
      asApiError(error);
      const latest = client.get('replicasets', namespace, name);
      client.updateStatus('replicasets', { ...latest, status });
    }
  }
}

/** Rethrows anything other than an ApiError, since that indicates a bug. */
function asApiError(error: unknown): ApiError {
  if (error instanceof ApiError) return error;
  throw error;
}
