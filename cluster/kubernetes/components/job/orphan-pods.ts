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
import { findObject } from '#small-cluster';

/** What OrphanPods work with. */
export interface OrphanPodsParts {
  readonly client: Client;
  readonly clock: Clock;
  readonly events: EventRecorder;
  readonly pods: Informer<Pod>;
}

/**
 * Pods with the finalizer of a Job that no longer counts them. Their finalizer is removed, whatever the Job's controller does:
 * otherwise they could never be deleted. Upstream: kubernetes pkg/controller/job/job_controller.go, syncOrphanPod.
 */
export class OrphanPods {
  readonly #parts: OrphanPodsParts;
  readonly #control: JobControl;

  constructor(parts: OrphanPodsParts) {
    this.#parts = parts;
    this.#control = new JobControl(parts);
  }

  /** The key under which `release` finds a Pod that has lost its owner. All others are found under that of their Job. */
  keyFor(pod: Stored<Pod>): string | undefined {
    return hasJobFinalizer(pod) && !controllerOf(pod) ? keyOf(pod) : undefined;
  }

  /** Looks at the Pods of the Job with this key, and at the Pod with this key. */
  release(key: string): void {
    const { namespace, name } = splitKey(key);
    const held = this.#parts.pods
      .list(namespace)
      .filter((pod) => hasJobFinalizer(pod) && this.#belongsTo(pod, key, name));
    if (held.length === 0) return;
    // The cache may not know a new Job yet.
    const job = findObject(this.#parts.client, 'jobs', namespace, name);
    const uid = job?.metadata.deletionTimestamp ? undefined : job?.metadata.uid;
    for (const pod of held)
      if (uid === undefined || controllerOf(pod)?.uid !== uid) this.#control.removeFinalizer(pod);
  }

  #belongsTo(pod: Stored<Pod>, key: string, name: string): boolean {
    const owner = controllerOf(pod);
    return owner ? owner.kind === 'Job' && owner.name === name : keyOf(pod) === key;
  }
}
