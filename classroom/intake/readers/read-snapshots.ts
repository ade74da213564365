import { isDeepStrictEqual } from 'node:util';
import { toolFolders } from '../../../grader/index.ts';
import { toImportablePath } from '../classify-path.ts';
import type { Snapshot } from '../commit-history.ts';
import { intakeLimits } from '../intake-limits.ts';
import { IntakeInterrupted, IntakeProblem } from '../intake-problem.ts';
import type { GitObjects } from './git-objects.ts';
import { dateBlobs, maxCommits } from './read-history.ts';
import { readBlobs } from './read-tree.ts';

/** A path, and the id of the blob or tree there. */
type Entry = readonly [path: string, id: string];

/**
 * Reads the last commit up to `sinceMs` and all later ones, oldest first. It leaves out what's
 * damaged or exceeds the limits of a submission. `isModified` says whether there are uncommitted
 * changes, without which a lone commit is of no interest.
 */
export async function readSnapshots(
  git: GitObjects,
  head: string,
  sinceMs: number,
  isModified: boolean,
): Promise<Snapshot[]> {
  try {
    const commits = await listCommits(git, head, sinceMs);
    if (commits.length === 1 && !isModified) return [];
    const listings = await listFiles(
      git,
      commits.map(({ tree }) => tree),
    );
    const blobs = await readObjects(git, listings.flat(), 'blob');
    const times = await dateBlobs(git, head, [...blobs.keys()]);
    return commits.map(({ committedMs }, index) => {
      const files = listings[index]!.filter(([, id]) => blobs.has(id));
      return {
        committedMs,
        files: new Map(
          files.map(([path, id]) => [path, { content: blobs.get(id)!, time: times.get(id)! }]),
        ),
      };
    });
  } catch (error) {
    if (error instanceof IntakeInterrupted || !(error instanceof IntakeProblem)) throw error;
    return [];
  }
}

interface Commit {
  readonly committedMs: number;
  readonly tree: string;
  readonly parents: readonly string[];
}

async function listCommits(git: GitObjects, head: string, sinceMs: number): Promise<Commit[]> {
  const log = await git.text(
    'rev-list',
    `--max-count=${maxCommits}`,
    '--format=%ct %T %P',
    `${head}^{commit}`,
  );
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
async function chooseParent(
  git: GitObjects,
  tree: string,
  parents: readonly Commit[],
): Promise<Commit> {
  const same = parents.length === 1 ? parents[0] : parents.find((one) => one.tree === tree);
  if (same) return same;
  const [merged, ...listings] = await listFiles(git, [tree, ...parents.map((one) => one.tree)]);
  return parents.find((_, index) => isDeepStrictEqual(listings[index], merged)) ?? parents[0]!;
}

/**
 * Lists the TypeScript files in each tree. It reads all trees one level at a time, because `ls-tree`
 * needs a process for each commit, and a crafted tree can have billions of paths.
 */
async function listFiles(git: GitObjects, roots: readonly string[]): Promise<Entry[][]> {
  const walks = roots.map((id) => ({
    folders: [['', id]] as Entry[],
    files: [] as Entry[],
    count: 0,
  }));
  const maxEntries = Math.min(intakeLimits.entries, maxTotalEntries / roots.length);
  for (let depth = 0; depth < intakeLimits.depth; depth += 1) {
    const trees = await readObjects(
      git,
      walks.flatMap(({ folders }) => folders),
      'tree',
    );
    for (const walk of walks)
      for (const [prefix, treeId] of walk.folders.splice(0))
        for (const { mode, name, id } of parseTree(trees.get(treeId), treeId.length / 2)) {
          walk.count += 1;
          if (walk.count > maxEntries) break;
          const path = mode.startsWith('100') && toImportablePath(prefix + name);
          if (path) walk.files.push([path, id]);
          if (mode === '40000' && !toolFolders.has(name))
            walk.folders.push([`${prefix}${name}/`, id]);
        }
  }
  return walks.map(({ files }) => files.slice(0, intakeLimits.files));
}

const maxTotalEntries = 1_000_000;

/** Each entry of a tree is `<mode> <name>`, a zero byte, and the id in binary. */
function* parseTree(
  tree: Buffer | undefined,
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

/** Reads objects by id. Omits those that are too large, or missing from a partial clone. */
async function readObjects(
  git: GitObjects,
  entries: readonly Entry[],
  type: 'blob' | 'tree',
): Promise<Map<string, Buffer>> {
  if (entries.length === 0) return new Map();
  const input = [...new Set(entries.map(([, id]) => `${id}\n`))].join('');
  const ids = (await git.run(['cat-file', '--batch-check'], input))
    .toString()
    .split('\n')
    .map((line) => line.split(' '))
    .filter(
      ([, actualType, bytes]) => actualType === type && Number(bytes) <= intakeLimits.fileBytes,
    )
    .map(([id]) => id!);
  const contents = await readBlobs(git, ids, type);
  return new Map(ids.map((id, index) => [id, contents[index]!]));
}
