import { join, relative } from 'node:path';
import { IntakeProblem } from '../intake-problem.ts';
import { listFolder } from './read-folder.ts';
import { readSmallFile } from './read-small-file.ts';

/** A git ref, such as `refs/heads/main`, and the commit that it points to. */
export interface Ref {
  readonly name: string;
  readonly commit: string;
}

const objectId = /^[0-9a-f]{40}(?:[0-9a-f]{24})?$/;
const maxRefs = 1000;

/**
 * Reads a repository's refs, HEAD first. Doesn't run git, because the student controls the
 * repository's config.
 */
export function readRefs(repository: string): Ref[] {
  const loose = listFiles(join(repository, 'refs')).map((path) => {
    return `${readSmallFile(path)?.trim()} ${relative(repository, path)}`;
  });
  // A ref that changed since it was packed has its own loose file.
  const refs = parseRefs(
    [...loose, readSmallFile(join(repository, 'packed-refs')) ?? ''].join('\n'),
  );
  const head = readSmallFile(join(repository, 'HEAD'))?.trim() ?? '';
  const commit = refs.find(({ name }) => `ref: ${name}` === head)?.commit ?? head;
  return objectId.test(commit) ? [{ name: 'HEAD', commit }, ...refs] : refs;
}

/** Reads the commits at which the history of a shallow clone is cut off. */
export function readShallow(repository: string): string[] {
  const lines = (readSmallFile(join(repository, 'shallow')) ?? '').split('\n');
  return lines.filter((line) => objectId.test(line));
}

/** Parses lines in git's `<commit> refs/heads/main` format. */
export function parseRefs(text: string): Ref[] {
  return text.split('\n').flatMap((line) => {
    const [commit = '', name = ''] = line.split(' ');
    return objectId.test(commit) && name ? [{ name, commit }] : [];
  });
}

/**
 * Picks the commit to grade: HEAD, or else main or master, or else the only branch. Throws
 * IntakeProblem.
 */
export function chooseHead(refs: readonly Ref[]): string {
  const findCommit = (wanted: string) => refs.find(({ name }) => name === wanted)?.commit;
  const [only, ...others] = new Set(listBranches(refs).map(({ commit }) => commit));
  const commit =
    findCommit('HEAD') ?? findCommit('refs/heads/main') ?? findCommit('refs/heads/master');
  if (commit ?? (others.length === 0 && only)) return (commit ?? only)!;
  throw new IntakeProblem(
    only === undefined
      ? "its HEAD doesn't point to a commit. Perhaps nothing was pushed"
      : `it has no HEAD, main or master, only ${others.length + 1} other branches`,
  );
}

/** Lists local and remote-tracking branches. */
export function listBranches(refs: readonly Ref[]): Ref[] {
  return refs.filter(({ name }) => /^refs\/(?:heads|remotes)\//.test(name));
}

function listFiles(folder: string): string[] {
  try {
    return listFolder(folder)
      .flatMap(({ path, isFolder }) => (isFolder ? listFiles(path) : [path]))
      .slice(0, maxRefs);
  } catch {
    return [];
  }
}
