import { join, relative } from 'node:path';
import { IntakeProblem } from '../intake-problem.ts';
import { listFolder } from './read-folder.ts';
import { readSmallFile } from './read-small-file.ts';

/** A name in a repository, such as `refs/heads/main`, and the commit that it stands for. */
export interface Ref {
  readonly name: string;
  readonly commit: string;
}

const objectId = /^[0-9a-f]{40}(?:[0-9a-f]{24})?$/;
const mostRefs = 1000;

/** Reads the refs of a repository by ourselves, its HEAD first. The configuration beside them is the learner's. */
export function readRefs(repository: string): Ref[] {
  const loose = listFiles(join(repository, 'refs')).map((path) => {
    return `${readSmallFile(path)?.trim()} ${relative(repository, path)}`;
  });
  // A ref that was changed since it was packed has a file of its own.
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

/** Reads lines such as `<commit> refs/heads/main`, as git writes them. */
export function parseRefs(text: string): Ref[] {
  return text.split('\n').flatMap((line) => {
    const [commit = '', name = ''] = line.split(' ');
    return objectId.test(commit) && name ? [{ name, commit }] : [];
  });
}

/** The commit of HEAD, else of main or master, else of the only branch. Throws IntakeProblem. */
export function chooseHead(refs: readonly Ref[]): string {
  const commitOf = (wanted: string) => refs.find(({ name }) => name === wanted)?.commit;
  const [only, ...more] = new Set(listBranches(refs).map(({ commit }) => commit));
  const commit = commitOf('HEAD') ?? commitOf('refs/heads/main') ?? commitOf('refs/heads/master');
  if (commit ?? (more.length === 0 && only)) return (commit ?? only)!;
  throw new IntakeProblem(
    only === undefined
      ? "its HEAD doesn't point to a commit. Perhaps nothing was pushed"
      : `it has no HEAD, main or master, only ${more.length + 1} other branches`,
  );
}

/** Branches, also those of which only a copy of the server's is there. */
export function listBranches(refs: readonly Ref[]): Ref[] {
  return refs.filter(({ name }) => /^refs\/(?:heads|remotes)\//.test(name));
}

function listFiles(folder: string): string[] {
  try {
    return listFolder(folder)
      .flatMap(({ path, isFolder }) => (isFolder ? listFiles(path) : [path]))
      .slice(0, mostRefs);
  } catch {
    return [];
  }
}
