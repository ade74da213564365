import { classifyProjectPath, SourceTree } from '../../../../grader/index.ts';
import { decodeText } from '../../../../text/index.ts';
import { classifyPath } from '../classify-path.ts';
import type { CommitHistory, Snapshot, Versions } from '../commit-history.ts';
import { getNormalizedName, matchExerciseFiles } from '../exercise-files/match-exercise-files.ts';
import { normalizeFileName } from '../exercise-files/normalize-file-name.ts';
import { intakeLimits } from '../intake-limits.ts';
import { assertUnreadable } from '../intake-problem.ts';
import type { Git } from './git.ts';
import { maxCommits } from './read-history.ts';
import { readObject, readSizes } from './read-tree.ts';
import type { Repository } from './repository.ts';
import { type SourceBlob, SourceFolder } from './source-folder.ts';

/**
 * Reads the solutions in the last commit up to the deadline and in the later ones. `isModified` says
 * whether there are uncommitted changes, without which a lone commit is of no interest. Every path
 * gets `prefix`.
 */
export async function readSnapshots(
  { git, head }: Repository,
  history: CommitHistory | undefined,
  isModified: boolean,
  prefix: string,
): Promise<Versions<Omit<Snapshot, 'getTime'>>> {
  if (!history || history.sinceMs === Infinity) return { snapshots: [], missing: [] };
  const root = new SourceFolder(git, history.collectsProject, prefix);
  const snapshots: Omit<Snapshot, 'getTime'>[] = [];
  const missing = new Set<string>();
  let previous = new Map<string, SourceBlob>();
  try {
    const commits = await listCommits(git, root, head, history.sinceMs);
    for (const { committedMs, tree } of commits.length > 1 || isModified ? commits : []) {
      const files = await listReadable(git, await root.list(tree), missing);
      // Most commits after a deadline are about another week, and don't need a closer look.
      const solutions = snapshots.at(-1)?.files ?? [];
      const isKept = solutions.every((old) => files.some((file) => isSameFile(file, old)));
      if (solutions.length > 0 && isKept && files.every(({ path }) => previous.has(path))) continue;
      previous = new Map(files.map((file) => [file.path, file]));
      snapshots.push({ committedMs, files: await readSolutions(git, previous, history) });
    }
    return { snapshots, missing: [...missing] };
  } catch (error) {
    assertUnreadable(error);
    return { snapshots: [], missing: [''] };
  }
}

function isSameFile(a: SourceBlob, b: SourceBlob): boolean {
  return a.id === b.id && a.path === b.path;
}

/** Leaves out the files that are too large, and those that it adds to `missing`. */
async function listReadable(
  git: Git,
  files: readonly SourceBlob[],
  missing: Set<string>,
): Promise<SourceBlob[]> {
  const unknown = files.filter((file) => !('size' in file));
  for (const [index, size] of (await readSizes(git, unknown)).entries()) {
    unknown[index]!.size = size;
    if (size === undefined) missing.add(unknown[index]!.path);
  }
  return files.filter(({ size = Infinity }) => size <= intakeLimits.fileBytes);
}

async function readSolutions(
  git: Git,
  files: ReadonlyMap<string, SourceBlob>,
  { assigned, catalog, collectsProject }: CommitHistory,
): Promise<Snapshot['files']> {
  const names = new Set(catalog.map(getNormalizedName));
  const isInProject = (path: string) => collectsProject && classifyProjectPath(path) === 'work';
  const candidates = [...files.keys()]
    .filter((path) => 'keep' in classifyPath(path) || isInProject(path))
    .filter((path, index) => index < intakeLimits.files || names.has(normalizeFileName(path)));
  const needed = new Set(candidates.map((path) => files.get(path)!));
  const read = (path: string): Buffer => {
    needed.add(files.get(path)!);
    return files.get(path)!.content ?? Buffer.alloc(0);
  };
  // Other files are only read if they're imported, and each round follows the imports further.
  for (;;) {
    for (const file of needed) file.content ??= await readObject(git, file.id);
    const tree = SourceTree.fromPaths([...files.keys()], read);
    const matches = matchExerciseFiles(catalog, candidates, (path) => decodeText(read(path)), tree);
    const entries = assigned.flatMap(({ id }) => matches.files.get(id) ?? []);
    const paths = new Set(entries.flatMap((entry) => [...tree.readSolution(entry).keys()]));
    if ([...paths].every((path) => files.get(path)!.content))
      return Array.from(paths, (path) => ({ ...files.get(path)!, content: read(path) }));
  }
}

interface Commit {
  readonly committedMs: number;
  readonly tree: string;
  readonly parents: readonly string[];
}

async function listCommits(
  git: Git,
  root: SourceFolder,
  head: string,
  sinceMs: number,
): Promise<Commit[]> {
  const log = await git.text([
    'rev-list',
    `--max-count=${maxCommits}`,
    '--format=%ct %T %P',
    `${head}^{commit}`,
  ]);
  const commits = new Map<string, Commit>();
  for (const [, id, seconds, tree, parents] of log.matchAll(/^commit (\w+)\n(\d+) (\w+) ?(.*)/gm))
    commits.set(id!, {
      committedMs: Number(seconds) * 1000,
      tree: tree!,
      parents: parents!.split(' '),
    });
  const line = new Set([...commits.values()].slice(0, 1));
  // The loop also visits the commits that it adds.
  for (const { committedMs, tree, parents } of line) {
    const known = parents.flatMap((id) => commits.get(id) ?? []);
    if (known.length > 0 && committedMs > sinceMs) line.add(await chooseParent(root, tree, known));
  }
  return [...line].reverse();
}

/** Follows a merged branch if all the code comes from it, as in a pull request. */
async function chooseParent(
  root: SourceFolder,
  tree: string,
  parents: readonly Commit[],
): Promise<Commit> {
  const same = parents.length === 1 ? parents[0] : parents.find((one) => one.tree === tree);
  if (same) return same;
  const merged = await root.list(tree);
  for (const parent of parents) {
    const files = await root.list(parent.tree);
    if (files.length === merged.length && files.every((file, i) => isSameFile(file, merged[i]!)))
      return parent;
  }
  return parents[0]!;
}
