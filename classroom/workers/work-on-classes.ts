import { rmSync } from 'node:fs';
import type { Exercise } from '../../exercises/index.ts';
import { getSandboxReport } from '../../grader/hosting.ts';
import type { SandboxPolicy } from '../../grader/index.ts';
import { fetchTree } from '../grading/fetch-tree.ts';
import { gradeJobs } from '../grading/grade-jobs.ts';
import { pause } from '../grading/pause.ts';
import { pollProgress } from '../grading/poll-progress.ts';
import type { ClassStore } from '../store/class-store.ts';
import type { ClassProgress } from '../store/job-queue.ts';
import { ClassDatabase, type ClassInfo } from '../store/postgres/class-database.ts';
import { type ClassDemand, ClassRefused, examineDemand, examineJob } from './refusal.ts';
import { makeWorkFolder } from './work-folder.ts';

/** How a computer takes part. */
export interface WorkOptions {
  /** The database's address. */
  readonly database: string;
  readonly exercises: readonly Exercise[];
  readonly lanes: number;
  readonly sandbox: SandboxPolicy;
  /** Stops after the gradings under way. */
  readonly signal: AbortSignal;
  /** Hears what people should know: a class begins, one is refused, the database is gone. */
  readonly log: (line: string) => void;
  /** How far the class is that is worked on, by all computers together. */
  readonly progress: (progress: ClassProgress) => void;
}

/** What this computer did. */
export interface WorkDone {
  readonly graded: number;
  /** False: it was stopped while there was work for it. */
  readonly isDone: boolean;
  /** Classes that it must not grade. */
  readonly refused: readonly string[];
}

/** Grades what the classes of a database need, until nothing is left that could be graded. */
export async function workOnClasses(options: WorkOptions): Promise<WorkDone> {
  const database = await ClassDatabase.open(options.database, options);
  const worker = new Worker(options, database);
  try {
    let isDone = false;
    while (!isDone && !options.signal.aborted) {
      const before = worker.graded;
      isDone = !(await worker.visitAll());
      // What is left is in the hands of others. They can go, and then it is free again.
      if (!isDone && worker.graded === before) await pause(options.signal);
    }
    return { graded: worker.graded, isDone, refused: [...worker.refused] };
  } finally {
    worker.close();
    await database.close();
  }
}

class Worker {
  graded = 0;
  readonly refused = new Set<string>();
  readonly #told = new Set<string>();
  readonly #options: WorkOptions;
  readonly #database: ClassDatabase;
  readonly #exercises: ReadonlyMap<string, Exercise>;
  readonly #trees = makeWorkFolder();

  constructor(options: WorkOptions, database: ClassDatabase) {
    this.#options = options;
    this.#database = database;
    this.#exercises = new Map(options.exercises.map((each) => [each.id, each]));
  }

  /** Does what can be done now for each class. True while one of them has open jobs. */
  async visitAll(): Promise<boolean> {
    const open = await this.#listOpen();
    for (const entry of open) {
      if (this.#options.signal.aborted) break;
      await this.#visit(entry, open.length === 1).catch((error) => this.#leave(entry, error));
    }
    return (await this.#listOpen()).length > 0;
  }

  async #visit(entry: ClassInfo, isOnly: boolean): Promise<void> {
    const store = await this.#database.open(entry.id);
    try {
      await this.#workOn(entry, store, isOnly);
    } finally {
      await store.close();
    }
  }

  /** Goes on without a class that refuses this computer, or that somebody has deleted: a preview deletes its copy when it ends. */
  async #leave({ id, title }: ClassInfo, error: unknown): Promise<void> {
    if (error instanceof ClassRefused) {
      this.refused.add(id);
      this.#options.log(`This computer can't grade "${title}": ${error.message}`);
    } else if (await this.#database.has(id)) throw error;
  }

  async #listOpen(): Promise<ClassInfo[]> {
    const open = await this.#database.unfinishedClasses();
    return open.filter(({ id }) => !this.refused.has(id));
  }

  close(): void {
    rmSync(this.#trees, { recursive: true, force: true });
  }

  async #workOn(
    entry: ClassInfo,
    { data, queue, submissions }: ClassStore,
    isOnly: boolean,
  ): Promise<void> {
    const { lanes: concurrency, sandbox, signal, log, progress } = this.#options;
    const demand = JSON.parse((await data.getMetadata('demand')) ?? 'null') as ClassDemand | null;
    // It is being begun.
    if (!demand) return;
    examineDemand(demand, getSandboxReport().strength);
    if (!this.#told.has(entry.id)) log(`Grading "${entry.title}" (${entry.id}).`);
    this.#told.add(entry.id);
    const stop = pollProgress(data, progress, 'worker');
    await gradeJobs({
      queue,
      concurrency,
      sandbox,
      signal,
      exercises: this.#exercises,
      trees: this.#trees,
      fetchTree: (tree) => fetchTree(submissions!, this.#trees, tree),
      shouldWait: isOnly ? () => data.hasUnfinishedJobs() : undefined,
      validateJob: (job) => examineJob(job, this.#exercises),
      onSettled: (_, how) => {
        if (how !== 'not-yours') this.graded += 1;
      },
    }).finally(stop);
  }
}
