import { isDeepStrictEqual } from 'node:util';
import { toImportablePath } from '../classify-path.ts';
import type { Versions } from '../commit-history.ts';
import { intakeLimits } from '../intake-limits.ts';
import { assertUnreadable } from '../intake-problem.ts';
import type { Git } from './git.ts';
import { type CommitTimes, maxCommits } from './read-history.ts';
import { listTree, readSmallObjects } from './read-tree.ts';
import type { Repository } from './repository.ts';

/** A path, and the id of the blob there. */
type Entry = readonly [path: string, id: string];

/**
 * Reads the last commit up to `sinceMs` and all later ones. `isModified` says whether there are
 * uncommitted changes, without which a lone commit is of no interest.
 */
export async function readSnapshots(
  { git, head }: Repository,
  times: CommitTimes,
  sinceMs: number,
  isModified: boolean,
): Promise<Versions> {
  try {
    const commits = await listCommits(git, head, sinceMs);
    if (commits.length === 1 && !isModified) return { snapshots: [], missing: [] };
    const listings = await listFiles(
      git,
      commits.map(({ tree }) => tree),
    );
    const entries = listings.flat();
    const blobs = await readSmallObjects(
      git,
      entries.map(([, id]) => id),
    );
    const missing = new Set(entries.flatMap(([path, id]) => (blobs.has(id) ? [] : path)));
    const snapshots = commits.map(({ committedMs }, index) => {
      const files = listings[index]!.filter(([, id]) => blobs.get(id));
      return {
        committedMs,
        files: new Map(
          files.map(([path, id]) => [path, { content: blobs.get(id)!, time: times.get(id) }]),
        ),
      };
    });
    return { snapshots, missing: [...missing] };
  } catch (error) {
    assertUnreadable(error);
    return { snapshots: [], missing: [''] };
  }
}

interface Commit {
  readonly committedMs: number;
  readonly tree: string;
  readonly parents: readonly string[];
}

async function listCommits(git: Git, head: string, sinceMs: number): Promise<Commit[]> {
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
    if (known.length > 0 && committedMs > sinceMs) line.add(await chooseParent(git, tree, known));
  }
  return [...line].reverse();
}

/** Follows a merged branch if all the code comes from it, as in a pull request. */
async function chooseParent(git: Git, tree: string, parents: readonly Commit[]): Promise<Commit> {
  const same = parents.length === 1 ? parents[0] : parents.find((one) => one.tree === tree);
  if (same) return same;
  const [merged, ...listings] = await listFiles(git, [tree, ...parents.map((one) => one.tree)]);
  return parents.find((_, index) => isDeepStrictEqual(listings[index], merged)) ?? parents[0]!;
}

/**
 * Lists the TypeScript files in each tree. `ls-tree` takes only one, so they become the folders of a
 * new tree. Unlike a diff, it streams, so the output limit stops a tree with billions of paths.
 */
async function listFiles(git: Git, trees: readonly string[]): Promise<Entry[][]> {
  const folders = trees.map((id, index) => `040000 tree ${id}\t${index}\n`);
  const combined = await git.text(['mktree'], folders.join(''));
  const listings = trees.map((): Entry[] => []);
  for (const { path: name, kind, id } of await listTree(git, combined)) {
    const path = kind === 'file' && toImportablePath(name.slice(name.indexOf('/') + 1));
    if (path) listings[Number.parseInt(name, 10)]!.push([path, id]);
  }
  return listings.map((files) => files.slice(0, intakeLimits.files));
}
