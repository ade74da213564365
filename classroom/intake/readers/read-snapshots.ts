import { isDeepStrictEqual } from 'node:util';
import { toolFolders } from '../../../grader/index.ts';
import { toImportablePath } from '../classify-path.ts';
import type { Versions } from '../commit-history.ts';
import { intakeLimits } from '../intake-limits.ts';
import { assertUnreadable } from '../intake-problem.ts';
import type { Git } from './git.ts';
import { type CommitTimes, maxCommits } from './read-history.ts';
import { readSmallObjects } from './read-tree.ts';
import type { Repository } from './repository.ts';

/** A path, and the id of the blob or tree there. */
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
    const { listings, missing } = await listFiles(
      git,
      commits.map(({ tree }) => tree),
    );
    const entries = listings.flat();
    const blobs = await readSmallObjects(
      git,
      entries.map(([, id]) => id),
    );
    for (const [path, id] of entries) if (!blobs.has(id)) missing.add(path);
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
  const { listings } = await listFiles(git, [tree, ...parents.map((one) => one.tree)]);
  const merged = listings.shift();
  return parents.find((_, index) => isDeepStrictEqual(listings[index], merged)) ?? parents[0]!;
}

/**
 * Lists the TypeScript files in each tree, and the folders that are missing or exceed the limits of
 * a submission. It reads all trees one level at a time, because `ls-tree` needs a process for each
 * commit, and a crafted tree can have billions of paths.
 */
async function listFiles(
  git: Git,
  roots: readonly string[],
): Promise<{ listings: Entry[][]; missing: Set<string> }> {
  const missing = new Set<string>();
  const walks = roots.map((id) => ({
    folders: [['', id]] as Entry[],
    files: [] as Entry[],
    count: 0,
  }));
  const maxEntries = Math.min(intakeLimits.entries, maxTotalEntries / roots.length);
  for (let depth = 0; depth < intakeLimits.depth; depth += 1) {
    const trees = await readSmallObjects(
      git,
      walks.flatMap(({ folders }) => folders.map(([, id]) => id)),
    );
    for (const walk of walks)
      for (const [prefix, treeId] of walk.folders.splice(0)) {
        for (const { mode, name, id } of parseTree(trees.get(treeId), treeId.length / 2)) {
          walk.count += 1;
          if (walk.count > maxEntries) break;
          const path = mode.startsWith('100') && toImportablePath(prefix + name);
          if (path) walk.files.push([path, id]);
          if (mode === '40000' && !toolFolders.has(name))
            walk.folders.push([`${prefix}${name}/`, id]);
        }
        if (!trees.get(treeId) || walk.count > maxEntries) missing.add(prefix);
      }
  }
  return { listings: walks.map(({ files }) => files.slice(0, intakeLimits.files)), missing };
}

const maxTotalEntries = 1_000_000;

/** Each entry of a tree is `<mode> <name>`, a zero byte, and the id in binary. */
function* parseTree(
  tree: Buffer | null | undefined,
  idBytes: number,
): Generator<{ mode: string; name: string; id: string }> {
  for (let start = 0; tree && start < tree.length; ) {
    const [space, end] = [tree.indexOf(' ', start), tree.indexOf(0, start)];
    if (space < 0 || end < space) return;
    const [mode, name] = [
      tree.toString('latin1', start, space),
      tree.toString('utf8', space + 1, end),
    ];
    start = end + 1 + idBytes;
    yield { mode, name, id: tree.toString('hex', end + 1, start) };
  }
}
