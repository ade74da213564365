import type { SourcedTime } from './sourced-time.ts';

/** The TypeScript files in one commit, by path, each with the time when it was first committed. */
export interface Snapshot {
  readonly committedMs: number;
  readonly files: ReadonlyMap<string, { readonly content: Buffer; readonly time: SourcedTime }>;
}

/** A repository's last commit up to a deadline and all later ones, oldest first. */
export interface Versions {
  readonly snapshots: readonly Snapshot[];
  /** The files that some commit lacks the content of. An empty path means that none could be read. */
  readonly missing: readonly string[];
}

/** Collects the commits since a deadline, from each repository in a submission. */
export class CommitHistory {
  /** For each file in a repository whose history can't be read, the reason. Keyed by path. */
  readonly problems: Map<string, string> = new Map();
  readonly #repositories: (Versions & { paths: readonly string[] })[] = [];

  constructor(readonly sinceMs: number) {}

  /** `paths` are those under which the repository's current files were collected. */
  add(paths: readonly string[], versions: Versions): void {
    this.#repositories.push({ paths, ...versions });
  }

  /** Returns the commits of the innermost repository that has all of these files. */
  find(files: readonly string[]): Versions | undefined {
    return this.#repositories.findLast(({ paths }) => files.every((file) => paths.includes(file)));
  }
}
