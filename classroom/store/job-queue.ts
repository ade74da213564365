import type { ResultRecord } from '../../grader/index.ts';

/** One file to be graded by one suite; equal work of several learners is one job. */
export interface NewJob {
  /** From the submission's hash, the exercise, the suite's hash and the runner's version: the same work, the same id. */
  readonly id: string;
  readonly exercise: string;
  /** Folder of the submission below the class's trees, and the graded file in it. */
  readonly tree: string;
  readonly file: string;
  readonly suite: string;
}

/** A job that somebody works on. */
export interface Job extends NewJob {
  /** Tries so far that did not decide it. */
  readonly tries: number;
}

/** How a try ended. */
export type TryResult =
  | { readonly record: ResultRecord }
  /** Nothing can be said of the learner's work. */
  | { readonly trouble: string };

/** A try that decided the job, one that is repeated, or the last one allowed: the job is set aside for the teacher. */
export type Settled = 'done' | 'again' | 'aside' | 'not-yours';

/** How far a class's grading is. Jobs are distinct gradings: equal files count once. */
export interface ClassProgress {
  readonly done: number;
  readonly all: number;
}

/**
 * The jobs of a class. Whoever claims one owns it until the lease runs out; only the owner records, and a job is recorded once.
 * Jobs that no learner's work points to are left alone.
 */
export interface JobQueue {
  /** Adds jobs; those that are known already stay as they are. */
  put(jobs: readonly NewJob[]): Promise<void>;
  /**
   * Begins a run. What was set aside for our own trouble gets a new chance, and owners that are gone lose their claims at once;
   * `lives` says whether an owner still can be there.
   */
  begin(lives: (owner: string) => boolean): Promise<void>;
  /**
   * Takes the next jobs that wait or whose owner is gone: all that one submission has, because they can share a box. Gives none
   * when there is none now. Untried ones come first.
   */
  claim(owner: string, leaseMs: number): Promise<Job[]>;
  /** Goes on owning these. False when one of them is somebody else's by now. */
  renew(jobs: readonly string[], owner: string, leaseMs: number): Promise<boolean>;
  /** Records how a try ended, in one step that survives a power cut. */
  record(id: string, owner: string, result: TryResult): Promise<Settled>;
  /** Jobs that the owner will not work on: others can have them at once. */
  giveBack(jobs: readonly string[], owner: string): Promise<void>;
}
