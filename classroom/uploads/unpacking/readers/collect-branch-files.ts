import { classifyProjectPath, toolFolders } from '../../../../grader/index.ts';
import { getFileKind } from '../entry.ts';
import { listWork } from '../exercise-files/find-work-on-other-branches.ts';
import type { FileSink } from '../file-collector.ts';
import { intakeLimits } from '../intake-limits.ts';
import { assertUnreadable } from '../intake-problem.ts';
import type { Git } from './git.ts';
import { listTree, readObject, readSizes, type TreeEntry } from './read-tree.ts';
import type { Repository } from './repository.ts';

const maxBranches = 100;

/**
 * Records the work in a repository that won't be graded, because it's only on another
 * branch or in a commit that wasn't checked out. `entries` are HEAD's, `ids` are the blob ids of
 * the graded files, and `prefix` is what their paths gain when they're stored.
 */
export async function collectBranchFiles(
  { git, head, branches }: Repository,
  entries: readonly TreeEntry[],
  { ids, prefix }: { readonly ids: readonly string[]; readonly prefix: string },
  files: FileSink,
): Promise<void> {
  const seen = new Set(ids);
  const isInProject = ({ kind, path }: TreeEntry) =>
    files.history?.collectsProject === true &&
    kind === 'file' &&
    classifyProjectPath(prefix + path) === 'work';
  const isUnseen = (entry: TreeEntry) =>
    !seen.has(entry.id) && (isTypeScript(entry) || isInProject(entry));
  const names = new Map([[head, 'HEAD']]);
  for (const { commit, name } of branches) {
    if (commit !== head) names.set(commit, name.replace(/^refs\/\w+\//, ''));
  }
  for (const [index, [commit, name]] of [...names].slice(0, maxBranches + 1).entries()) {
    let texts: Map<string, string> | null = null;
    try {
      if (index < maxBranches)
        texts = await readUnseen(
          git,
          index === 0 ? entries.filter(isUnseen) : await listTree(git, commit, isUnseen),
          seen,
          prefix,
        );
    } catch (error) {
      assertUnreadable(error);
    }
    const exercises = texts && listWork(files.history?.catalog ?? [], texts);
    if (texts?.size !== 0) files.inventory.branches.push({ name, exercises });
  }
}

/** Returns null if the clone lacks some of the files, or they're too many. */
async function readUnseen(
  git: Git,
  unseen: readonly TreeEntry[],
  seen: Set<string>,
  prefix: string,
): Promise<Map<string, string> | null> {
  if (unseen.length > intakeLimits.files) return null;
  const sizes = await readSizes(git, unseen);
  if (sizes.includes(undefined)) return null;
  const texts = new Map<string, string>();
  for (const { path, id } of unseen.filter((_, index) => sizes[index]! <= intakeLimits.fileBytes))
    texts.set(prefix + path, (await readObject(git, id)).toString());
  for (const { id } of unseen) seen.add(id);
  return texts;
}

function isTypeScript({ kind, path }: TreeEntry): boolean {
  if (path.split('/').some((part) => toolFolders.has(part))) return false;
  return kind === 'file' && getFileKind(path) === 'typescript';
}
