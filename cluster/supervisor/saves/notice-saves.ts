import { statSync } from 'node:fs';

const lookEveryMs = 300;

/**
 * Tells which files were saved, once they rest. It looks at them again and again: that costs next to nothing for a few files, and
 * works on file systems that report no changes. Gives a function that ends it.
 */
export function noticeSaves(paths: readonly string[], saved: (path: string) => void): () => void {
  const known = new Map(paths.map((path) => [path, markOf(path)]));
  const moving = new Set<string>();
  const look = () => {
    for (const path of paths) {
      const mark = markOf(path);
      const rests = mark === known.get(path);
      known.set(path, mark);
      if (!rests) moving.add(path);
      else if (moving.delete(path) && mark !== '') saved(path);
    }
  };
  const timer = setInterval(look, lookEveryMs);
  return () => clearInterval(timer);
}

/** Changes when the file is written; '' when there is none. */
export function markOf(path: string): string {
  const stat = statSync(path, { throwIfNoEntry: false });
  return stat ? `${stat.mtimeMs} ${stat.size} ${stat.ino}` : '';
}
