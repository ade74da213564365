/**
 * Needs no real lock in the browser, where only one tab has the workspace and it's single-threaded.
 */
export const withLock = <T>(_path: string, action: () => T): T => action();
