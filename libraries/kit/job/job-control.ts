import { ApiError } from '../api-error.ts';
import { bindMethods } from '../bind-methods.ts';
import type { Client } from '../client.ts';
import type { Clock } from '../clock.ts';
import type { EventRecorder } from '../controller/event-recorder.ts';
import { controllerOf, splitKey } from '../controller/object-key.ts';
import type { SyncResult } from '../controller/work-queue.ts';
import { deepEqual } from '../equality.ts';
import type { Job, JobStatus, Pod, Stored } from '../kubernetes.ts';
import { isPodReady } from '../replicaset/deletion-order.ts';
import { slowStart } from '../replicaset/slow-start.ts';
import { parseTime } from '../time.ts';
import { unlessGone } from '../unless-gone.ts';
import { createJobPod } from './create-job-pod.ts';
import { jobFinalizer, podOutcome } from './job-pods.ts';
import { isJobFinished, jobStartTime } from './job-status.ts';

/** The dependencies of a JobControl. */
export interface JobControlDeps {
  readonly client: Client;
  readonly clock: Clock;
  readonly events: EventRecorder;
}

/**
 * Sends requests and records events for the Job controller. It makes no decisions. It reads from the apiserver rather than
 * a cache, so it sees its own changes immediately. Every method throws ApiError if the apiserver rejects a request.
 */
export class JobControl {
  readonly #deps: JobControlDeps;

  constructor(deps: JobControlDeps) {
    bindMethods(this, JobControl);
    this.#deps = deps;
  }

  /** Returns the Job with this key, or undefined if it needs no work because it's gone, being deleted or finished. */
  find(key: string): Stored<Job> | undefined {
    const { namespace, name } = splitKey(key);
    const job = unlessGone(() => this.#deps.client.get('jobs', namespace, name));
    return job && !job.metadata.deletionTimestamp && !isJobFinished(job) ? job : undefined;
  }

  /** Returns the Pods that the Job controls. */
  pods({ metadata }: Stored<Job>): Stored<Pod>[] {
    const { items } = this.#deps.client.list('pods', metadata.namespace);
    return items.filter((pod) => controllerOf(pod)?.uid === metadata.uid);
  }

  /** Writes the status if it has changed. */
  writeStatus(job: Stored<Job>, status: JobStatus): void {
    const { client, events } = this.#deps;
    if (deepEqual(status, job.status ?? {})) return;
    client.updateStatus('jobs', { ...job, status });
    const before = job.status?.conditions ?? [];
    for (const { type, status: value, reason = '', message = '' } of status.conditions ?? []) {
      if (before.some((each) => each.type === type && each.status === value)) continue;
      if (type === 'Complete') events.event(job, 'Normal', 'Completed', 'Job completed');
      if (type === 'Failed') events.event(job, 'Warning', reason, message);
      if (type === 'Suspended')
        events.event(job, 'Normal', value === 'True' ? 'Suspended' : 'Resumed', message);
    }
  }

  /** Removes the Job's finalizer from a Pod so that the Pod can be removed. It's fine if the Pod is already gone. */
  removeFinalizer({ metadata }: Stored<Pod>): void {
    const { namespace = '', name, uid } = metadata;
    const patch = { metadata: { uid, '$deleteFromPrimitiveList/finalizers': [jobFinalizer] } };
    unlessGone(() =>
      this.#deps.client.patch('pods', namespace, name, { type: 'strategic', patch }),
    );
  }

  /** Deletes the Pods that are still active. They count as failed. */
  endPods(job: Stored<Job>, pods: readonly Stored<Pod>[]): void {
    for (const pod of pods) {
      if (!podOutcome(pod)) this.#delete(job, pod);
    }
  }

  /**
   * Creates or deletes Pods until `wanted` of them are active. Creates none before `notBefore`, a time in milliseconds.
   * Pods that it deletes don't count as failed. Returns when to sync again even if nothing changes.
   */
  adjust(
    job: Stored<Job>,
    pods: readonly Stored<Pod>[],
    wanted: number,
    notBefore: number,
  ): SyncResult {
    const now = this.#deps.clock.now();
    const active = pods.filter((pod) => !podOutcome(pod));
    const missing = wanted - active.length;
    const waits = [getJobDeadline(job, now), ...(missing > 0 ? [notBefore] : [])]
      .map((time) => time - now)
      .filter((ms) => ms > 0 && Number.isFinite(ms));
    active.sort((a, b) => Number(isPodReady(a)) - Number(isPodReady(b)));
    for (const pod of active.slice(0, Math.max(0, -missing))) {
      this.removeFinalizer(pod);
      this.#delete(job, pod);
    }
    if (notBefore <= now) this.#create(job, missing);
    return waits.length > 0 ? { requeueAfterMs: Math.min(...waits) } : undefined;
  }

  #create(job: Stored<Job>, count: number): void {
    const { client, events } = this.#deps;
    const { error } = slowStart(count, () => {
      const { metadata } = client.create('pods', createJobPod(job));
      events.event(job, 'Normal', 'SuccessfulCreate', `Created pod: ${metadata.name}`);
    });
    if (error instanceof ApiError)
      events.event(job, 'Warning', 'FailedCreate', `Error creating: ${error.message}`);
    if (error) throw error;
  }

  #delete(job: Stored<Job>, { metadata }: Stored<Pod>): void {
    const { client, events } = this.#deps;
    const { namespace = '', name } = metadata;
    try {
      unlessGone(() => client.delete('pods', namespace, name));
    } catch (error) {
      if (error instanceof ApiError)
        events.event(job, 'Warning', 'FailedDelete', `Error deleting: ${error.message}`);
      throw error;
    }
    events.event(job, 'Normal', 'SuccessfulDelete', `Deleted pod: ${name}`);
  }
}

/** Returns when `activeDeadlineSeconds` runs out, in milliseconds, or infinity if it doesn't. */
export function getJobDeadline(job: Job, now: number): number {
  const { activeDeadlineSeconds, suspend } = job.spec ?? {};
  const start = jobStartTime(job, now);
  if (!start || activeDeadlineSeconds === undefined || suspend) return Number.POSITIVE_INFINITY;
  return parseTime(start) + activeDeadlineSeconds * 1000;
}
