import { LoadError } from './load-error.ts';

/** Matches what tools and operating systems leave in a folder. */
const clutter =
  /(^|\/)(node_modules|\.git|__MACOSX|\.DS_Store|\._[^/]*|Thumbs\.db|desktop\.ini)(\/|$)/;

/** Matches state that the course regenerates, or that's only useful on the original computer. */
const localState =
  /^\.course\/(types|tmp|cluster[^/]*|throwaway[^/]*|log\.txt|[^/]*\.lock)(\/|$)|^\.course-bin\/kit\.mjs$/;

/** Matches a file that identifies a workspace, and captures the workspace's directory. */
const landmark = /^(|.*\/)(?:\.course\/workspace\.json|start\/warm-up\.ts)$/;

/**
 * Finds the workspace among the paths of a zip file or a folder. Returns its directory, which is
 * empty or ends in a slash, and the paths of the files worth loading. Throws LoadError unless
 * there's exactly one workspace.
 */
export function selectFiles(allPaths: readonly string[]): { root: string; paths: string[] } {
  const paths = allPaths.filter((path) => !clutter.test(path));
  validatePaths(paths);
  const root = findRoot(paths);
  const isWanted = (path: string) =>
    path.startsWith(root) && !localState.test(path.slice(root.length));
  return { root, paths: paths.filter(isWanted) };
}

/** Throws LoadError if a path leaves its directory, or treats another file as a directory. */
export function validatePaths(paths: readonly string[]): void {
  const files = new Set(paths);
  const isInvalid = (name: string, index: number, names: string[]) =>
    /^\.{0,2}$|\0/.test(name) || files.has(names.slice(0, index).join('/'));
  const detail = paths.find((path) => path.split('/').some(isInvalid));
  if (detail !== undefined) throw new LoadError('invalidPath', { detail });
}

function findRoot(paths: readonly string[]): string {
  const dirs = [...new Set(paths.flatMap((path) => landmark.exec(path)?.[1] ?? []))];
  const roots = dirs.filter((dir) => !dirs.some((other) => other !== dir && dir.startsWith(other)));
  if (roots.length === 0) throw new LoadError('notWorkspace');
  if (roots.length > 1)
    throw new LoadError('severalWorkspaces', { detail: roots.slice(0, 2).join(', ') });
  return roots[0]!;
}
