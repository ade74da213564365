import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { relative } from 'node:path';
import { storageName } from './database.ts';
import { readWorkspace, type WorkspaceSnapshot, workspacePath } from './workspace-files.ts';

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
  private draft: Draft | null;

  /**
   * Restores the draft from a crashed page. Only the tab that holds the workspace may create one.
   */
  constructor() {
    const previous = readMarker();
    this.hasCrashed = previous !== undefined;
    this.draft = previous?.draft ?? null;
    if (this.draft && isPending(this.draft)) writeFileSync(this.draft.path, this.draft.text);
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
    tryStorage(() => localStorage.setItem(storageName(), JSON.stringify({ draft: this.draft })));
  }

  private remove(): void {
    if (!this.shouldPersist) removeMarker();
  }
}

/** Reads the workspace, including any typing that the editor hasn't saved yet. */
export function readWorkspaceWithDraft(): WorkspaceSnapshot {
  const files = new Map(readWorkspace());
  const draft = readMarker()?.draft;
  if (draft && isPending(draft)) files.set(relative(workspacePath, draft.path), draft.text);
  return files;
}

/** Keeps this page's draft and crash from carrying over into a different workspace. */
export function discardCrashMarker(): void {
  removeMarker();
  // The marker may be written again before the page unloads.
  addEventListener('pagehide', removeMarker);
}

function readMarker(): { readonly draft: Draft | null } | undefined {
  return tryStorage(() => JSON.parse(localStorage[storageName()]));
}

function removeMarker(): void {
  tryStorage(() => localStorage.removeItem(storageName()));
}

/** Whether the file still matches the draft's base. After a power failure, it may be newer. */
function isPending({ path, base }: Draft): boolean {
  return existsSync(path) && readFileSync(path, 'utf8') === base;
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
