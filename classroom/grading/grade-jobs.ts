import { join } from 'node:path';
import type { Exercise } from '../../exercises/index.ts';
import { listProcessors } from '../../grader/hosting.ts';
import type { SandboxPolicy } from '../../grader/index.ts';
import type { Job, JobQueue, RecordOutcome } from '../store/job-queue.ts';
import { Lane } from './lane.ts';
import { ownOwner } from './owner.ts';
import { pause } from './pause.ts';

/** An owner of another computer that says nothing for so long is gone. */
const leaseMs = 30_000;
const renewEveryMs = 10_000;

/** What is needed to work off a class's jobs. */
export interface JobWork {
  readonly queue: JobQueue;
  /** The exercises that jobs name, with their answer keys. */
  readonly exercises: ReadonlyMap<string, Exercise>;
  /** Folder of the submissions by tree. */
  readonly trees: string;
  /** How many are graded at a time. */
  readonly lanes: number;
  readonly sandbox: SandboxPolicy;
  /** Makes the files of a submission ready below `trees`. Absent: they are there. */
  readonly fetchTree?: ((tree: string) => Promise<void>) | undefined;
  /** Throws when this computer must not grade a job, because its verdict could be another one. */
  readonly examine?: (job: Job) => Promise<void>;
  /** Asked when there is nothing to claim: whether to stay, since what others hold can become free. Absent: no. */
  readonly staysFor?: (() => Promise<boolean>) | undefined;
  /** Told after each try. */
  readonly settled: (job: Job, how: RecordOutcome) => void;
  /** Stops after the jobs under way. */
  readonly signal?: AbortSignal | undefined;
}

/** The work of one lane, which can have a processor of its own. */
type LaneWork = JobWork & { readonly processor: number | undefined };

/** Works off all jobs, several at a time; resolves when none is left to claim. */
export async function gradeJobs(work: JobWork): Promise<void> {
  const owner = ownOwner();
  const failed = new AbortController();
  const signal = work.signal ? AbortSignal.any([work.signal, failed.signal]) : failed.signal;
  // With fewer lanes, other programs have the other processors, and nobody knows which.
  const all = listProcessors();
  const processors = all.length === work.lanes ? all : [];
  const ends = await Promise.allSettled(
    Array.from({ length: work.lanes }, (_, lane) =>
      workLane({ ...work, signal, processor: processors[lane] }, owner).catch((error: unknown) => {
        failed.abort();
        throw error;
      }),
    ),
  );
  for (const end of ends) if (end.status === 'rejected') throw end.reason;
}

async function workLane(work: LaneWork, owner: string): Promise<void> {
  const lane = new Lane({ sandbox: work.sandbox });
  try {
    while (!work.signal?.aborted) {
      const jobs = await work.queue.claim(owner, leaseMs);
      if (jobs.length > 0) await gradeSubmission(work, owner, lane, jobs);
      else if (await work.staysFor?.()) await pause(work.signal);
      else return;
    }
  } finally {
    await lane.close();
  }
}

/** Grades the jobs of one submission, one after the other. */
async function gradeSubmission(
  work: LaneWork,
  owner: string,
  lane: Lane,
  jobs: readonly Job[],
): Promise<void> {
  const waiting = new Set(jobs);
  const idsLeft = () => Array.from(waiting, ({ id }) => id);
  const renewal = setInterval(() => {
    work.queue.renew(idsLeft(), owner, leaseMs).catch(() => {});
  }, renewEveryMs);
  try {
    for (const job of jobs) await work.examine?.(job);
    await work.fetchTree?.(jobs[0]!.tree);
    for (const job of jobs) {
      if (work.signal?.aborted) return;
      const exercise = work.exercises.get(job.exercise)!;
      const root = join(work.trees, job.tree);
      const { processor } = work;
      const result = await lane.grade({
        exercise,
        root,
        file: job.file,
        owner: job.tree,
        processor,
      });
      waiting.delete(job);
      work.settled(job, await work.queue.record(job.id, owner, result));
    }
  } finally {
    clearInterval(renewal);
    // Where that fails, they are free when the lease ends.
    await work.queue.release(idsLeft(), owner).catch(() => {});
  }
}
