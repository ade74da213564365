import { formatTime, type Job, type JobSpec, type Pod, type Stored } from 'course/kit';
import type { JobProgress, JobSettings, PodCounts } from '#exercise/controllers/job';

/** When the clocks of all tests begin, in milliseconds. */
export const start = Date.parse('2025-01-01T00:00:00Z');
export const finalizer = 'batch.kubernetes.io/job-tracking';

/** The Job of all tests, with the defaults of the apiserver. */
export function sum(spec: Partial<JobSpec> = {}, status: Job['status'] = {}): Job {
  const containers = [{ name: 'sum', image: 'busybox' }];
  const template = { spec: { restartPolicy: 'Never', containers } };
  return {
    metadata: { name: 'sum', uid: 'u-sum' },
    spec: { parallelism: 1, backoffLimit: 6, ...spec, template },
    status,
  };
}

/** What is special about a Pod. */
export interface PodFacts {
  readonly phase?: string;
  /** Whether it still has the finalizer. */
  readonly held?: boolean;
  /** Whether another program has a finalizer on it. */
  readonly foreign?: boolean;
  readonly deleted?: boolean;
  readonly ready?: boolean;
  /** When its container ended, in seconds after the start. */
  readonly endedAt?: number;
}

/** A Pod of the Job `sum`. Its uid is its name. */
export function pod(name: string, facts: PodFacts = {}): Stored<Pod> {
  const { phase = 'Running', held = true, foreign, deleted, ready, endedAt } = facts;
  const finishedAt = endedAt === undefined ? undefined : formatTime(start + endedAt * 1000);
  const state = finishedAt ? { terminated: { exitCode: 0, finishedAt } } : {};
  const finalizers = [...(foreign ? ['example.com/logs'] : []), ...(held ? [finalizer] : [])];
  const owner = { apiVersion: 'batch/v1', kind: 'Job', name: 'sum', uid: 'u-sum' };
  return {
    metadata: {
      name,
      uid: name,
      namespace: 'default',
      resourceVersion: '1',
      creationTimestamp: formatTime(start - 3_600_000),
      ...(finalizers.length > 0 && { finalizers }),
      ...(deleted && { deletionTimestamp: formatTime(start), deletionGracePeriodSeconds: 30 }),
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

/** What a Job asks for: one Pod at a time, and up to 6 failures. */
export function settings(special: Partial<JobSettings> = {}): JobSettings {
  return { parallelism: 1, backoffLimit: 6, suspend: false, ...special };
}

/** How far a Job is that has just begun. */
export function progress(special: Partial<JobProgress> = {}): JobProgress {
  return { active: 0, succeeded: 0, failed: 0, startedAt: start, ...special };
}

/** The two numbers, then the uids that are not in them yet. */
export function counts(
  succeeded: number,
  failed: number,
  succeededUids: readonly string[] = [],
  failedUids: readonly string[] = [],
): PodCounts {
  const uncountedTerminatedPods = { succeeded: succeededUids, failed: failedUids };
  return { succeeded, failed, uncountedTerminatedPods };
}
