import type { Exercise } from '../../../exercises/index.ts';
import { isProject } from '../../inputs/assignment/project.ts';
import type { SourcedTime } from './sourced-time.ts';

/** The assignment's solutions in one commit. Each file has the id of its blob. */
export interface Snapshot {
  readonly committedMs: number;
  readonly files: readonly { path: string; id: string; content: Buffer }[];
  /** Returns when a blob was first committed. */
  getTime(id: string): SourcedTime;
}

/** A repository's last commit up to a deadline and the later ones that matter, oldest first. */
export interface Versions<Version = Snapshot> {
  readonly snapshots: readonly Version[];
  /** The files that some commit lacks the content of. An empty path means that none could be read. */
  readonly missing: readonly string[];
}

/** Collects the commits since a deadline, from each repository in a submission. */
export class CommitHistory {
  /** For each file in a repository whose history can't be read, the reason. Keyed by path. */
  readonly problems: Map<string, string> = new Map();
  readonly #repositories: (Versions & { paths: readonly string[] })[] = [];

  /** Without a deadline, `sinceMs` is Infinity and no commits are collected. */
  constructor(
    readonly sinceMs: number,
    readonly assigned: readonly Exercise[],
    readonly catalog: readonly Exercise[],
  ) {}

  /** A project's files are only collected if it's assigned, because they'd change an upload's key. */
  get collectsProject(): boolean {
    return this.assigned.some(isProject);
  }

  /** `paths` are those under which the repository's current files were collected. */
  add(paths: readonly string[], versions: Versions): void {
    this.#repositories.push({ paths, ...versions });
  }

  /** Returns the commits of the innermost repository that has all of these files. */
  find(files: readonly string[]): Versions | undefined {
    return this.#repositories.findLast(({ paths }) => files.every((file) => paths.includes(file)));
  }
}
