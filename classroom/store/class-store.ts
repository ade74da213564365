import type { ClassData } from './class-data.ts';
import type { JobQueue } from './job-queue.ts';

/** Submissions stored by content hash, so that workers on other machines can fetch them. */
export interface SharedSubmissions {
  /** Returns the trees that aren't stored yet. */
  listMissing(trees: readonly string[]): Promise<string[]>;
  put(tree: string, packed: Uint8Array): Promise<void>;
  /** Returns undefined if the tree isn't stored. */
  get(tree: string): Promise<Uint8Array | undefined>;
}

/** A class's persistent state: the queue of grading jobs and all other data. */
export interface ClassStore {
  readonly queue: JobQueue;
  readonly data: ClassData;
  /** Absent if the class is graded on a single machine. */
  readonly submissions?: SharedSubmissions;
  /** The database URL without its password. Absent if the class is graded on a single machine. */
  readonly database?: string;
  /** True if nothing may be written, not even to a cache. */
  readonly isReadOnly?: boolean;
  /** True if an older release wrote the class's file. Reading it must then leave its pages alone. */
  readonly isOlder?: boolean;
  /** Closes the store. A copy's changes are discarded. */
  close(): Promise<void>;
}
