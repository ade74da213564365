import { siteUrl } from '../frame/site-url.ts';
import type { WorkspaceSnapshot } from './workspace-files.ts';

const storeName = 'files';

/**
 * Returns a storage name that's unique to this site. Browser storage is per origin, and one origin
 * can host several sites.
 */
export function storageName(): string {
  return `course ${new URL(siteUrl('./')).pathname}`;
}

/** A workspace that was set aside when the learner loaded another one. */
export interface ReplacedWorkspace {
  readonly files: WorkspaceSnapshot;
  /** In milliseconds since the epoch. */
  readonly replacedAt: number;
}

/** A workspace to switch to: either a newly loaded one, or one that was replaced earlier. */
export type Replacement = Pick<ReplacedWorkspace, 'files'> | ReplacedWorkspace;

// IndexedDB sorts all numbers before all strings.
const pathKeys = (): IDBKeyRange => IDBKeyRange.lowerBound('');
const timeKeys = (): IDBKeyRange => IDBKeyRange.upperBound('', true);

/**
 * Stores the workspace in IndexedDB, with one record per file, keyed by its path. Each replaced
 * workspace is a single record, keyed by its time. They share an object store, because adding one
 * would lock out pages of an older version.
 */
export class Database {
  private constructor(private readonly connection: IDBDatabase) {}

  /** Rejects if the browser blocks storage. */
  static async open(name: string): Promise<Database> {
    const request = indexedDB.open(name, 1);
    request.onupgradeneeded = () => request.result.createObjectStore(storeName);
    return new Database(await awaitResult(request));
  }

  /**
   * Reads a single file, for a tab that doesn't hold the workspace. It never creates the database.
   * Chromium freezes a page when the reader leaves it, and if that page was creating the database,
   * no other page can open it.
   */
  static async peek(name: string, path: string): Promise<string | undefined> {
    const databases = await indexedDB.databases();
    if (!databases.some((database) => database.name === name)) return undefined;
    const { connection } = await Database.open(name);
    const request = connection.transaction(storeName).objectStore(storeName).get(path);
    connection.close();
    return awaitResult(request);
  }

  async read(): Promise<WorkspaceSnapshot> {
    const files = this.connection.transaction(storeName).objectStore(storeName);
    const [paths, texts] = await Promise.all([
      awaitResult(files.getAllKeys(pathKeys())),
      awaitResult<string[]>(files.getAll(pathKeys())),
    ]);
    return new Map(paths.map((path, index) => [String(path), texts[index]!]));
  }

  /** Lists the replaced workspaces, newest first. */
  async listReplaced(): Promise<ReplacedWorkspace[]> {
    const store = this.connection.transaction(storeName).objectStore(storeName);
    return (await awaitResult<ReplacedWorkspace[]>(store.getAll(timeKeys()))).reverse();
  }

  /** Writes the given paths in one transaction, deleting those that are missing from `files`. */
  write(paths: Iterable<string>, files: WorkspaceSnapshot): Promise<void> {
    return this.update((store) => {
      for (const path of paths) {
        if (files.has(path)) store.put(files.get(path), path);
        else store.delete(path);
      }
    });
  }

  /** Sets the current workspace aside and stores the next one, in one transaction. */
  replace(current: ReplacedWorkspace, next: Replacement): Promise<void> {
    return this.update((store) => {
      if (current.files.size > 0) store.add(current, current.replacedAt);
      if ('replacedAt' in next) store.delete(next.replacedAt);
      store.delete(pathKeys());
      for (const [path, text] of next.files) store.put(text, path);
    });
  }

  private async update(change: (store: IDBObjectStore) => void): Promise<void> {
    const transaction = this.connection.transaction(storeName, 'readwrite', {
      durability: 'strict',
    });
    try {
      change(transaction.objectStore(storeName));
    } catch (error) {
      transaction.abort();
      throw error;
    }
    // After an explicit commit, the browser finishes the write even if the page closes.
    transaction.commit();
    await new Promise((resolve, reject) => {
      transaction.oncomplete = resolve;
      transaction.onabort = () => reject(transaction.error);
    });
  }
}

function awaitResult<T>(request: IDBRequest<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
}
