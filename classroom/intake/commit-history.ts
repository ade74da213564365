import type { SourcedTime } from './sourced-time.ts';

/** The TypeScript files in one commit, by path, each with the time when it was first committed. */
export interface Snapshot {
  readonly committedMs: number;
  readonly files: ReadonlyMap<string, { readonly content: Buffer; readonly time: SourcedTime }>;
}

/** Collects the commits since a deadline, from each repository in a submission. */
export class CommitHistory {
  readonly #repositories: { paths: readonly string[]; snapshots: readonly Snapshot[] }[] = [];

  constructor(readonly sinceMs: number) {}

  /** `paths` are those under which the repository's current files were collected. */
  add(paths: readonly string[], snapshots: readonly Snapshot[]): void {
    this.#repositories.push({ paths, snapshots });
  }

  /** Returns the commits of the repository that has all of these files. */
  find(files: readonly string[]): readonly Snapshot[] {
    return (
      this.#repositories.find(({ paths }) => files.every((file) => paths.includes(file)))
        ?.snapshots ?? []
    );
  }
}
