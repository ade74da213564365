import type { Exercise } from '../../../exercises/index.ts';
import { getSandboxReport } from '../../../grader/hosting.ts';
import type { SandboxPolicy } from '../../../grader/index.ts';
import { removeAtExit, removeTempFolder } from '../../../platform/index.ts';
import type { ClassStore } from '../../store/class-store.ts';
import { fetchTree } from '../../store/fetch-tree.ts';
import type { ClassProgress } from '../../store/job-queue.ts';
import { ClassDatabase, type ClassInfo } from '../../store/postgres/class-database.ts';
import { gradeJobs } from '../grading/grade-jobs.ts';
import { pause } from '../grading/pause.ts';
import { pollProgress } from '../grading/poll-progress.ts';
import { checkJobSuite, checkRequirements, IncompatibleWorkerError } from './compatibility.ts';
import { createWorkFolder } from './work-folder.ts';

export interface WorkerOptions {
  /** The PostgreSQL connection URL. */
  readonly database: string;
  readonly exercises: readonly Exercise[];
  readonly concurrency: number;
  readonly sandbox: SandboxPolicy;
  /** Aborting stops the worker once the jobs in progress finish. */
  readonly signal: AbortSignal;
  /**
   * Receives status messages: grading starts on a class, a class is rejected, or the database is
   * down.
   */
  readonly log: (line: string) => void;
  /** Receives the current class's progress across all machines. */
  readonly onProgress: (progress: ClassProgress) => void;
  /** Receives a line for each trial of a final project on this machine. */
  readonly onProjectProgress?: (text: string) => void;
}

/** A summary of what this worker did. */
export interface WorkerSummary {
  readonly graded: number;
  /** False if the worker was stopped while there was still work to do. */
  readonly isDone: boolean;
  /** The ids of the classes that this machine can't grade. */
  readonly rejected: readonly string[];
}

/**
 * Runs a worker that grades the classes in a shared database until there's nothing left that it can
 * grade. Several machines can run one at once: each takes jobs from a class's queue and downloads
 * the submitted files (trees) into a temporary folder.
 */
export async function workOnClasses(options: WorkerOptions): Promise<WorkerSummary> {
  const database = await ClassDatabase.open(options.database, options);
  const worker = new Worker(options, database);
  try {
    let isDone = false;
    while (!isDone && !options.signal.aborted) {
      const before = worker.graded;
      isDone = !(await worker.gradeAll());
      // Other workers hold the remaining jobs. Keep polling, because their jobs are released if
      // they die.
      if (!isDone && worker.graded === before) await pause(options.signal);
    }
    return { graded: worker.graded, isDone, rejected: [...worker.rejected] };
  } finally {
    worker.close();
    await database.close();
  }
}

class Worker {
  graded = 0;
  readonly rejected = new Set<string>();
  readonly #announced = new Set<string>();
  readonly #options: WorkerOptions;
  readonly #database: ClassDatabase;
  readonly #exercises: ReadonlyMap<string, Exercise>;
  readonly #trees = removeAtExit(createWorkFolder());

  constructor(options: WorkerOptions, database: ClassDatabase) {
    this.#options = options;
    this.#database = database;
    this.#exercises = new Map(options.exercises.map((each) => [each.id, each]));
  }

  /**
   * Grades whatever is available in each class. Returns true if any class still has unfinished
   * jobs.
   */
  async gradeAll(): Promise<boolean> {
    const unfinished = await this.#listUnfinished();
    for (const entry of unfinished) {
      if (this.#options.signal.aborted) break;
      await this.#gradeClass(entry, unfinished.length === 1).catch((error) =>
        this.#handleClassError(entry, error),
      );
    }
    return (await this.#listUnfinished()).length > 0;
  }

  async #gradeClass(entry: ClassInfo, isOnlyClass: boolean): Promise<void> {
    const store = await this.#database.open(entry.id);
    try {
      await this.#gradeStore(entry, store, isOnlyClass);
    } finally {
      await store.close();
    }
  }

  /**
   * Skips a class that this machine can't grade or that was deleted, as a preview's copy is when it
   * ends. Rethrows other errors.
   */
  async #handleClassError({ id, title }: ClassInfo, error: unknown): Promise<void> {
    if (error instanceof IncompatibleWorkerError) {
      this.rejected.add(id);
      this.#options.log(`This computer can't grade "${title}": ${error.message}`);
    } else if (await this.#database.has(id)) throw error;
  }

  async #listUnfinished(): Promise<ClassInfo[]> {
    const unfinished = await this.#database.unfinishedClasses();
    return unfinished.filter(({ id }) => !this.rejected.has(id));
  }

  close(): void {
    removeTempFolder(this.#trees);
  }

  async #gradeStore(
    entry: ClassInfo,
    { data, queue, submissions }: ClassStore,
    isOnlyClass: boolean,
  ): Promise<void> {
    const { concurrency, sandbox, signal, log, onProgress, onProjectProgress } = this.#options;
    const requirements = await data.facts.get('demand');
    // The class is still being set up, so its requirements (stored as `demand`) are missing.
    if (!requirements) return;
    checkRequirements(requirements, getSandboxReport().strength);
    if (!this.#announced.has(entry.id)) log(`Grading "${entry.title}" (${entry.id}).`);
    this.#announced.add(entry.id);
    const stop = pollProgress(data, onProgress, 'worker');
    await gradeJobs({
      queue,
      concurrency,
      sandbox,
      signal,
      onProjectProgress,
      exercises: this.#exercises,
      trees: this.#trees,
      fetchTree: (tree) => fetchTree(submissions!, this.#trees, tree),
      shouldWait: isOnlyClass ? () => data.hasUnfinishedJobs() : undefined,
      validateJob: (job) => checkJobSuite(job, this.#exercises),
      onSettled: (_, outcome) => {
        if (outcome !== 'not-yours') this.graded += 1;
      },
    }).finally(stop);
  }
}
