import { basename, dirname } from 'node:path';
import { watch } from 'chokidar';
import { stampWithImports } from './stamp.ts';

/** A watch that goes on until it is stopped. */
export interface Watch {
  /** Resolves when saves are seen from now on. */
  readonly ready: Promise<void>;
  stop(): Promise<void>;
}

/** So often the files themselves are looked at: for folders that report nothing, and for imports from elsewhere. */
const lookEveryMs = 500;

/** Some editors take a file away before they write it again. One that stays away for so long was deleted, which is told, too. */
const goneMs = 400;
const quietMs = 20;

/**
 * Calls `saved` after each save of one file, or of one that it imports, once it has been quiet for `quietMs`.
 * The folder is watched, not the file: many editors save by renaming a new file over the old one. Network folders, those of
 * Windows in WSL, and computers that are out of watches report no changes, so the file is looked at as well, now and then.
 */
export function watchFile(path: string, saved: () => void): Watch {
  let known = stampWithImports(path);
  let timer: NodeJS.Timeout | undefined;
  const tell = () => {
    const stamp = stampWithImports(path);
    if (stamp === known) return;
    known = stamp;
    if (stamp !== '') saved();
    else timer = setTimeout(() => stampWithImports(path) === '' && saved(), goneMs);
  };
  const wait = () => {
    clearTimeout(timer);
    timer = setTimeout(tell, quietMs);
  };
  const look = setInterval(() => stampWithImports(path) !== known && wait(), lookEveryMs);
  const watcher = watch(dirname(path), { depth: 0, ignoreInitial: true });
  watcher.on('all', (_, changed) => basename(changed) === basename(path) && wait());
  return {
    ready: new Promise((resolve) => {
      watcher.once('ready', resolve);
      // It looks at the file all the same.
      watcher.on('error', () => resolve());
    }),
    stop: async () => {
      clearTimeout(timer);
      clearInterval(look);
      await watcher.close();
    },
  };
}
