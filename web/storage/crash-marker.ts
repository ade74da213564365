import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { storageName } from './database.ts';

/** The editor's latest text, which may not have reached the database yet. */
export interface Draft {
  readonly path: string;
  /** The saved text that the draft is based on. */
  readonly base: string;
  readonly text: string;
}

/**
 * A marker that the next page load only finds if this one crashes, for example when a learner's
 * code runs out of memory. It uses localStorage because writes there are synchronous.
 */
export class CrashMarker {
  /** Whether the previous page load crashed. */
  readonly hasCrashed: boolean;
  /** While true, the marker stays in place even if the page closes normally. */
  shouldPersist = false;
  private readonly key = storageName();
  private draft: Draft | null;

  /**
   * Restores the draft from a crashed page. Only the tab that holds the workspace may create one.
   */
  constructor() {
    const previous = tryStorage(
      () => JSON.parse(localStorage[this.key]) as { draft: Draft | null },
    );
    this.hasCrashed = previous !== undefined;
    this.draft = previous?.draft ?? null;
    if (this.draft) restoreDraft(this.draft);
    this.write();
    // Browsers discard hidden pages without warning, and that isn't a crash.
    document.addEventListener('visibilitychange', () =>
      document.hidden ? this.remove() : this.write(),
    );
    addEventListener('pagehide', () => this.remove());
  }

  saveDraft(draft: Draft): void {
    this.draft = draft;
    this.write();
  }

  private write(): void {
    tryStorage(() => localStorage.setItem(this.key, JSON.stringify({ draft: this.draft })));
  }

  private remove(): void {
    if (!this.shouldPersist) tryStorage(() => localStorage.removeItem(this.key));
  }
}

/**
 * Restores a draft only if the file still matches its base. After a power failure, the file may be
 * newer.
 */
function restoreDraft({ path, base, text }: Draft): void {
  if (existsSync(path) && readFileSync(path, 'utf8') === base) writeFileSync(path, text);
}

/**
 * Ignores storage errors. The page works without the marker, and the database reports blocked
 * storage.
 */
function tryStorage<T>(action: () => T): T | undefined {
  try {
    return action();
  } catch {
    return undefined;
  }
}
