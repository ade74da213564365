import {
  type Client,
  type Clock,
  controllerOf,
  type EventRecorder,
  hasJobFinalizer,
  type Informer,
  JobControl,
  keyOf,
  type Pod,
  type Stored,
  splitKey,
} from 'course/kit';
import { findObject } from '#kubernetes-logic';

export interface OrphanPodsOptions {
  readonly client: Client;
  readonly clock: Clock;
  readonly events: EventRecorder;
  readonly pods: Informer<Pod>;
}

/**
 * Removes the tracking finalizer from Pods that no Job counts anymore, whatever the exercise's
 * controller does. Otherwise they could never be deleted.
 * Upstream: kubernetes pkg/controller/job/job_controller.go, syncOrphanPod.
 */
export class OrphanPods {
  readonly #options: OrphanPodsOptions;
  readonly #control: JobControl;

  constructor(options: OrphanPodsOptions) {
    this.#options = options;
    this.#control = new JobControl(options);
  }

  /**
   * Returns the queue key for a Pod that has lost its owner. Other Pods are handled under their
   * Job's key.
   */
  keyFor(pod: Stored<Pod>): string | undefined {
    return hasJobFinalizer(pod) && !controllerOf(pod) ? keyOf(pod) : undefined;
  }

  /**
   * Removes the finalizer from orphans, given the key of either their former Job or the Pod itself.
   */
  release(key: string): void {
    const { namespace, name } = splitKey(key);
    const tracked = this.#options.pods
      .list(namespace)
      .filter((pod) => hasJobFinalizer(pod) && this.#belongsTo(pod, key, name));
    if (tracked.length === 0) return;
    // Bypass the cache, which may not have a new Job yet.
    const job = findObject(this.#options.client, 'jobs', namespace, name);
    const uid = job?.metadata.deletionTimestamp ? undefined : job?.metadata.uid;
    for (const pod of tracked) {
      if (uid === undefined || controllerOf(pod)?.uid !== uid) this.#control.removeFinalizer(pod);
    }
  }

  #belongsTo(pod: Stored<Pod>, key: string, name: string): boolean {
    const owner = controllerOf(pod);
    return owner ? owner.kind === 'Job' && owner.name === name : keyOf(pod) === key;
  }
}
