import { statSync } from 'node:fs';

const pollIntervalMs = 300;

/**
 * Calls `onSave` for each changed file once it stops changing, and returns a function that stops
 * watching. It polls, which is cheap for a few files and works on file systems without change
 * events.
 */
export function watchSaves(paths: readonly string[], onSave: (path: string) => void): () => void {
  const versions = new Map(paths.map((path) => [path, getFileVersion(path)]));
  const changing = new Set<string>();
  const poll = () => {
    for (const path of paths) {
      const version = getFileVersion(path);
      const isStable = version === versions.get(path);
      versions.set(path, version);
      if (!isStable) changing.add(path);
      else if (changing.delete(path) && version !== '') onSave(path);
    }
  };
  const timer = setInterval(poll, pollIntervalMs);
  return () => clearInterval(timer);
}

/** Returns a string that changes whenever the file is written, or '' if it doesn't exist. */
export function getFileVersion(path: string): string {
  const stat = statSync(path, { throwIfNoEntry: false });
  return stat ? `${stat.mtimeMs} ${stat.size} ${stat.ino}` : '';
}
