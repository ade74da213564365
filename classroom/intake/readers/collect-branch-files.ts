import { toolFolders } from '../../../grader/index.ts';
import { getFileKind } from '../entry.ts';
import type { FileSink } from '../file-collector.ts';
import { intakeLimits } from '../intake-limits.ts';
import { assertUnreadable } from '../intake-problem.ts';
import type { Branch } from '../inventory.ts';
import type { Git } from './git.ts';
import { listTree, readSmallObjects, type TreeEntry } from './read-tree.ts';
import type { Repository } from './repository.ts';

const maxBranches = 100;

/**
 * Records a repository's TypeScript files that won't be graded, because they're only on another
 * branch or in a commit that wasn't checked out. `entries` are HEAD's, and `gradedIds` are the blob
 * ids of the graded files.
 */
export async function collectBranchFiles(
  { git, head, branches }: Repository,
  entries: readonly TreeEntry[],
  gradedIds: readonly string[],
  files: FileSink,
): Promise<void> {
  const seen = new Set(gradedIds);
  const names = new Map([[head, 'HEAD']]);
  for (const { commit, name } of branches)
    if (commit !== head) names.set(commit, name.replace(/^refs\/\w+\//, ''));
  for (const [index, [commit, name]] of [...names].slice(0, maxBranches + 1).entries()) {
    let texts: Branch['texts'] = null;
    try {
      if (index < maxBranches)
        texts = await readUnseen(git, index === 0 ? entries : await listTree(git, commit), seen);
    } catch (error) {
      assertUnreadable(error);
    }
    if (texts?.size !== 0) files.inventory.branches.push({ name, texts });
  }
}

/** Returns null if the clone lacks some of the files, or they're too many. */
async function readUnseen(
  git: Git,
  tree: readonly TreeEntry[],
  seen: Set<string>,
): Promise<Branch['texts']> {
  const unseen = tree.filter((entry) => isTypeScript(entry) && !seen.has(entry.id));
  if (unseen.length > intakeLimits.files) return null;
  const ids = unseen.map(({ id }) => id);
  const blobs = await readSmallObjects(git, ids);
  if (!ids.every((id) => blobs.has(id))) return null;
  for (const id of ids) seen.add(id);
  const readable = unseen.filter(({ id }) => blobs.get(id));
  return new Map(readable.map(({ path, id }) => [path, blobs.get(id)!.toString('utf8')]));
}

function isTypeScript({ kind, path }: TreeEntry): boolean {
  if (path.split('/').some((part) => toolFolders.has(part))) return false;
  return kind === 'file' && getFileKind(path) === 'typescript';
}
