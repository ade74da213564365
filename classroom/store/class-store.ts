import type { ClassBook } from './class-book.ts';
import type { JobQueue } from './job-queue.ts';

/** Submissions by the hash of their content, for other computers. */
export interface SharedSubmissions {
  /** Which of these are not there yet. */
  listMissing(trees: readonly string[]): Promise<string[]>;
  put(tree: string, packed: Uint8Array): Promise<void>;
  /** Undefined when it is not there. */
  get(tree: string): Promise<Uint8Array | undefined>;
}

/** All that is kept of a class: its work as a queue, and everything else as a book. */
export interface ClassStore {
  readonly queue: JobQueue;
  readonly book: ClassBook;
  /** Absent where only one computer works. */
  readonly submissions?: SharedSubmissions;
  /** The address of its database, without a password. Absent where only one computer works. */
  readonly database?: string;
  /** Ends it. What was graded in a copy goes to the store that counts, and all else that was done in it is gone. */
  close(): Promise<void>;
}
