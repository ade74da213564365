import type { WorkspaceSnapshot } from './workspace-files.ts';

/** Stores the given paths atomically. Writes complete in the order they were started. */
export type WriteFiles = (paths: readonly string[], files: WorkspaceSnapshot) => Promise<void>;

/**
 * Persists changed files immediately. Each write also retries any changes that aren't confirmed as
 * stored yet.
 */
export class Saver {
  /** Maps each unsaved path to the snapshot in which it last changed. */
  private readonly unsaved = new Map<string, WorkspaceSnapshot>();

  constructor(
    private readonly write: WriteFiles,
    private lastSnapshot: WorkspaceSnapshot,
  ) {}

  get isSaved(): boolean {
    return this.unsaved.size === 0;
  }

  /** Returns whether there was anything to write. Rejects if the write fails. */
  async save(files: WorkspaceSnapshot): Promise<boolean> {
    for (const path of new Set([...this.lastSnapshot.keys(), ...files.keys()])) {
      if (this.lastSnapshot.get(path) !== files.get(path)) this.unsaved.set(path, files);
    }
    this.lastSnapshot = files;
    if (this.isSaved) return false;
    const sent = new Map(this.unsaved);
    await this.write([...sent.keys()], files);
    for (const [path, snapshot] of sent) {
      if (this.unsaved.get(path) === snapshot) this.unsaved.delete(path);
    }
    return true;
  }
}
