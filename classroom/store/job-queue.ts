import type { ResultRecord } from '../../grader/index.ts';

/** One file to be graded by one suite. Identical work from several students shares a job. */
export interface NewJob {
  /**
   * Derived from the submission's hash, the exercise, the suite's hash and the runner's version, so
   * identical work gets the same id.
   */
  readonly id: string;
  readonly exercise: string;
  /** The submission's folder under the class's trees. `file` is the graded file inside it. */
  readonly tree: string;
  readonly file: string;
  readonly suite: string;
}

/** A claimed job. */
export interface Job extends NewJob {
  /** The number of inconclusive tries so far. */
  readonly tries: number;
}

/** Why work gets no grade until the teacher acts. */
interface Hold {
  /** What happened and what to do, without a final period. */
  readonly reason: string;
  /** Whether the next `class grade` tries again. */
  readonly isRetried: boolean;
}

/** The result of one try at grading a job. */
export type TryResult =
  | { readonly record: ResultRecord; readonly hold?: Hold }
  /** An internal failure, which says nothing about the student's work. */
  | { readonly failure: string };

/**
 * What became of a job after a try: it's finished, will be retried, is set aside for the teacher
 * after its last allowed try, or now belongs to another owner.
 */
export type RecordOutcome = 'done' | 'again' | 'aside' | 'not-yours';

/** A class's grading progress, in jobs. Identical files count once. */
export interface ClassProgress {
  readonly done: number;
  readonly all: number;
}

/**
 * A class's grading jobs. Claiming a job leases it, only the owner can record a result, and each
 * result is recorded once. Jobs that no student's work points to are ignored.
 */
export interface JobQueue {
  /** Adds jobs, leaving existing ones unchanged. */
  put(jobs: readonly NewJob[]): Promise<void>;
  /**
   * Starts a run. Immediately releases the claims of owners for which `isAlive` returns false.
   * Unless `retry` is false, it also retries jobs that were set aside after internal errors.
   */
  startRun(isAlive: (owner: string) => boolean, retry?: boolean): Promise<void>;
  /**
   * Claims the next jobs that are waiting or whose lease expired, untried ones first. Takes all
   * jobs of one submission, because they can share a sandbox. Returns an empty array if none are
   * available.
   */
  claim(owner: string, leaseMs: number): Promise<Job[]>;
  /** Extends the lease on these jobs. Returns false if one of them now belongs to another owner. */
  renew(jobs: readonly string[], owner: string, leaseMs: number): Promise<boolean>;
  /** Records the result of a try, atomically and durably. */
  record(id: string, owner: string, result: TryResult): Promise<RecordOutcome>;
  /** Releases jobs so that others can claim them immediately. */
  release(jobs: readonly string[], owner: string): Promise<void>;
}
