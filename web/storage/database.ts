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

/** Stores the workspace in IndexedDB, with one record per file. */
export class Database {
  private constructor(private readonly connection: IDBDatabase) {}

  /** Rejects if the browser blocks storage. */
  static async open(name: string): Promise<Database> {
    const request = indexedDB.open(name, 1);
    request.onupgradeneeded = () => request.result.createObjectStore(storeName);
    return new Database(await awaitResult(request));
  }

  /** Reads a single file, for a tab that doesn't hold the workspace. */
  static async peek(name: string, path: string): Promise<string | undefined> {
    const { connection } = await Database.open(name);
    const request = connection.transaction(storeName).objectStore(storeName).get(path);
    connection.close();
    return awaitResult(request);
  }

  async read(): Promise<WorkspaceSnapshot> {
    const files = this.connection.transaction(storeName).objectStore(storeName);
    const [paths, texts] = await Promise.all([
      awaitResult(files.getAllKeys()),
      awaitResult<string[]>(files.getAll()),
    ]);
    return new Map(paths.map((path, index) => [String(path), texts[index]!]));
  }

  /** Writes the given paths in one transaction, deleting those that are missing from `files`. */
  async write(paths: Iterable<string>, files: WorkspaceSnapshot): Promise<void> {
    const transaction = this.connection.transaction(storeName, 'readwrite', {
      durability: 'strict',
    });
    for (const path of paths) {
      if (files.has(path)) transaction.objectStore(storeName).put(files.get(path), path);
      else transaction.objectStore(storeName).delete(path);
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
