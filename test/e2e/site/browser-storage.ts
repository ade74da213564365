import type { Visitor } from './visitor.ts';

/**
 * Writes workspace files to the storage of the site that the visitor is on. Don't call it from the
 * workbench, which could save its own files over them.
 */
export async function storeFiles(visitor: Visitor, files: Record<string, string>): Promise<void> {
  await queryStore(
    visitor,
    `Object.entries(${JSON.stringify(files)}).map(([path, text]) => store.put(text, path))[0]`,
  );
}

/** Reads a workspace file from the storage of the site that the visitor is on. */
export async function readStoredFile(visitor: Visitor, path: string): Promise<string> {
  return String(await queryStore(visitor, `store.get(${JSON.stringify(path)})`));
}

/** Evaluates an IndexedDB request on the site's `store`, and returns its result. */
function queryStore(visitor: Visitor, request: string): Promise<unknown> {
  return visitor.tab.evaluate(`new Promise((resolve) => {
    const opening = indexedDB.open('course /' + location.pathname.split('/')[1] + '/', 1);
    opening.onupgradeneeded = () => opening.result.createObjectStore('files');
    opening.onsuccess = () => {
      const store = opening.result.transaction('files', 'readwrite').objectStore('files');
      const request = ${request};
      store.transaction.oncomplete = () => resolve(request.result);
    };
  })`);
}
