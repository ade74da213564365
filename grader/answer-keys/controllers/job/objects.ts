import { formatTime, type Job, type JobSpec, type Pod, type Stored } from 'course/kit';
import type { JobProgress, JobSettings, PodCounts } from '#exercise/controllers/job';

/** The time at which every test's clock starts. */
export const startMs = Date.parse('2025-01-01T00:00:00Z');
export const jobFinalizer = 'batch.kubernetes.io/job-tracking';

/** Builds the Job `sum` that all tests use, with the API server's defaults. */
export function createJob(spec: Partial<JobSpec> = {}, status: Job['status'] = {}): Job {
  const containers = [{ name: 'sum', image: 'busybox' }];
  const template = { spec: { restartPolicy: 'Never', containers } };
  return {
    metadata: { name: 'sum', uid: 'u-sum' },
    spec: { parallelism: 1, backoffLimit: 6, ...spec, template },
    status,
  };
}

/** Shorthand for the Pod fields that these tests care about. */
export interface PodOptions {
  readonly phase?: string;
  /** Whether the Pod still has the Job's tracking finalizer. Defaults to true. */
  readonly held?: boolean;
  /** Whether the Pod has another controller's finalizer. */
  readonly foreign?: boolean;
  readonly deleted?: boolean;
  readonly ready?: boolean;
  /** When its container terminated, in seconds after `startMs`. */
  readonly endedAt?: number;
}

/** Builds a Pod of the Job `sum`. Its uid is the same as its name. */
export function pod(name: string, options: PodOptions = {}): Stored<Pod> {
  const { phase = 'Running', held = true, foreign, deleted, ready, endedAt } = options;
  const finishedAt = endedAt === undefined ? undefined : formatTime(startMs + endedAt * 1000);
  const state = finishedAt ? { terminated: { exitCode: 0, finishedAt } } : {};
  const finalizers = [...(foreign ? ['example.com/logs'] : []), ...(held ? [jobFinalizer] : [])];
  const owner = { apiVersion: 'batch/v1', kind: 'Job', name: 'sum', uid: 'u-sum' };
  return {
    metadata: {
      name,
      uid: name,
      namespace: 'default',
      resourceVersion: '1',
      creationTimestamp: formatTime(startMs - 3_600_000),
      ...(finalizers.length > 0 && { finalizers }),
      ...(deleted && { deletionTimestamp: formatTime(startMs), deletionGracePeriodSeconds: 30 }),
      ownerReferences: [{ ...owner, controller: true }],
    },
    spec: { containers: [] },
    status: {
      phase,
      ...(ready && { conditions: [{ type: 'Ready', status: 'True' }] }),
      ...(finishedAt && {
        containerStatuses: [
          { name: 'sum', image: 'busybox', imageID: '', ready: false, restartCount: 0, state },
        ],
      }),
    },
  };
}

/** Builds Job settings, by default one Pod at a time and up to 6 failures. */
export function settings(overrides: Partial<JobSettings> = {}): JobSettings {
  return { parallelism: 1, backoffLimit: 6, suspend: false, ...overrides };
}

/** Builds a Job's progress, by default that of a Job that has just started. */
export function progress(overrides: Partial<JobProgress> = {}): JobProgress {
  return { active: 0, succeeded: 0, failed: 0, startedAt: startMs, ...overrides };
}

/**
 * Builds `PodCounts` from the two counters and the uids of finished Pods that they don't include
 * yet.
 */
export function counts(
  succeeded: number,
  failed: number,
  succeededUids: readonly string[] = [],
  failedUids: readonly string[] = [],
): PodCounts {
  const uncountedTerminatedPods = { succeeded: succeededUids, failed: failedUids };
  return { succeeded, failed, uncountedTerminatedPods };
}
