import { join } from 'node:path';
import type { Exercise } from '../../../exercises/index.ts';
import { listProcessors } from '../../../grader/hosting.ts';
import type { SandboxPolicy } from '../../../grader/index.ts';
import { isAssignedProject } from '../../inputs/assignment/project.ts';
import { fileExists } from '../../inputs/common/file-errors.ts';
import type { Job, JobQueue, RecordOutcome } from '../../store/job-queue.ts';
import { readStoredFiles } from '../../uploads/unpacking/pack-tree.ts';
import { gradeProjectJob } from './grade-project.ts';
import { GradingProcess } from './grading-process.ts';
import { getOwnerId } from './owner.ts';
import { pause } from './pause.ts';

/**
 * A job's owner on another machine is presumed dead if it doesn't renew its lease for this long.
 */
const leaseMs = 30_000;
const renewEveryMs = 10_000;

export interface GradeJobsOptions {
  readonly queue: JobQueue;
  /** The exercises that jobs refer to, by id, with their answer keys. */
  readonly exercises: ReadonlyMap<string, Exercise>;
  /** The directory of submitted files, with one subdirectory per content hash. */
  readonly trees: string;
  /** The number of files to grade in parallel. */
  readonly concurrency: number;
  readonly sandbox: SandboxPolicy;
  /** Downloads a submission's files into `trees`. Omit it if they're already there. */
  readonly fetchTree?: ((tree: string) => Promise<void>) | undefined;
  /** Throws if this machine must not grade a job, because it might produce a different verdict. */
  readonly validateJob?: (job: Job) => Promise<void>;
  /**
   * Called when there's nothing to claim. Return true to keep waiting, since other owners may
   * release their jobs. Defaults to false.
   */
  readonly shouldWait?: (() => Promise<boolean>) | undefined;
  /** Called each time a job has been run, even if it will be retried. */
  readonly onSettled: (job: Job, outcome: RecordOutcome) => void;
  /** Receives a line for each trial of a final project. */
  readonly onProjectProgress?: ((text: string) => void) | undefined;
  /** Stops after the jobs in progress, but releases a final project at once. */
  readonly signal?: AbortSignal | undefined;
}

/** The options for one grading loop, which may be pinned to a processor. */
type LoopOptions = GradeJobsOptions & { readonly processor: number | undefined };

/**
 * Grades jobs in parallel, and resolves when there are none left to claim. A job is one submitted
 * file for one exercise. Each loop claims one submission's jobs under a lease, renews the lease
 * while it grades them in its own process, and records the results. The owner of a lease is this
 * run. If one loop throws, the others stop after their current job.
 */
export async function gradeJobs(options: GradeJobsOptions): Promise<void> {
  const owner = getOwnerId();
  const failed = new AbortController();
  const signal = options.signal ? AbortSignal.any([options.signal, failed.signal]) : failed.signal;
  // Only pin processors when using all of them. Otherwise we can't know which ones other programs
  // are using.
  const available = listProcessors();
  const processors = available.length === options.concurrency ? available : [];
  const results = await Promise.allSettled(
    Array.from({ length: options.concurrency }, (_, index) =>
      runGradingLoop({ ...options, signal, processor: processors[index] }, owner).catch(
        (error: unknown) => {
          failed.abort();
          throw error;
        },
      ),
    ),
  );
  for (const result of results) {
    if (result.status === 'rejected') throw result.reason;
  }
}

async function runGradingLoop(options: LoopOptions, owner: string): Promise<void> {
  const gradingProcess = new GradingProcess({ sandbox: options.sandbox });
  try {
    while (!options.signal?.aborted) {
      const jobs = await options.queue.claim(owner, leaseMs);
      if (jobs.length > 0) await gradeSubmission(options, owner, gradingProcess, jobs);
      else if (await options.shouldWait?.()) await pause(options.signal);
      else return;
    }
  } finally {
    await gradingProcess.close();
  }
}

/** Grades one submission's jobs in sequence. */
async function gradeSubmission(
  options: LoopOptions,
  owner: string,
  gradingProcess: GradingProcess,
  jobs: readonly Job[],
): Promise<void> {
  const waiting = new Set(jobs);
  const getRemainingIds = () => Array.from(waiting, ({ id }) => id);
  const renewal = setInterval(() => {
    // If the lease expires, the jobs are graded again.
    options.queue.renew(getRemainingIds(), owner, leaseMs).catch(() => {});
  }, renewEveryMs);
  try {
    for (const job of jobs) await options.validateJob?.(job);
    await options.fetchTree?.(jobs[0]!.tree);
    const root = join(options.trees, jobs[0]!.tree);
    // The grader would blame the student for a helper file that we can't read, so fail here instead.
    if (fileExists(root)) readStoredFiles(root);
    for (const job of jobs) {
      if (options.signal?.aborted) return;
      const exercise = options.exercises.get(job.exercise)!;
      const { processor, signal, onProjectProgress } = options;
      const result = isAssignedProject(exercise)
        ? await gradeProjectJob(exercise, job, root, { signal, onProgress: onProjectProgress })
        : await gradingProcess.grade({
            exercise,
            root,
            file: job.file,
            owner: job.tree,
            processor,
          });
      if (!result) return;
      waiting.delete(job);
      options.onSettled(job, await options.queue.record(job.id, owner, result));
    }
  } finally {
    clearInterval(renewal);
    // If this fails, the jobs are released when the lease expires.
    await options.queue.release(getRemainingIds(), owner).catch(() => {});
  }
}
