import { toolFolders } from '../../../grader/index.ts';
import { getFileKind } from '../entry.ts';
import type { FileSink } from '../file-collector.ts';
import { intakeLimits } from '../intake-limits.ts';
import { IntakeInterrupted, IntakeProblem } from '../intake-problem.ts';
import type { GitObjects } from './git-objects.ts';
import { listTree, readBlobs, type TreeEntry } from './read-tree.ts';
import { listBranches } from './refs.ts';

const maxFiles = 200;
const maxBranches = 20;

/** The HEAD commit and its files. */
export interface Head {
  readonly commit: string;
  readonly entries: readonly TreeEntry[];
}

/**
 * Records a repository's TypeScript files that won't be graded, because they're only on another
 * branch or in a commit that wasn't checked out. `gradedIds` are the blob ids of the graded files.
 */
export async function collectBranchFiles(
  git: GitObjects,
  files: FileSink,
  { commit, entries }: Head,
  gradedIds: readonly string[],
): Promise<void> {
  const seen = new Set(gradedIds);
  const collect = async (branch: string, tree: readonly TreeEntry[]) => {
    const unseen = tree.filter((entry) => isTypeScript(entry) && !seen.has(entry.id));
    const selected = unseen.slice(0, maxFiles);
    for (const { id } of selected) seen.add(id);
    const contents = await readBlobs(
      git,
      selected.map(({ id }) => id),
    );
    selected.forEach(({ path }, index) => {
      files.recordBranchFile({ branch, path, text: contents[index]!.toString('utf8') });
    });
  };
  await collect('HEAD', entries);
  const branches = new Map(listBranches(git.refs).map((ref) => [ref.commit, ref.name]));
  branches.delete(commit);
  for (const [other, name] of [...branches].slice(0, maxBranches))
    await collect(name, await listBranch(git, other));
}

function isTypeScript({ kind, path, bytes }: TreeEntry): boolean {
  if (path.split('/').some((part) => toolFolders.has(part))) return false;
  return kind === 'file' && getFileKind(path) === 'typescript' && bytes <= intakeLimits.fileBytes;
}

/**
 * Lists a branch's files. Returns an empty array if the clone doesn't have the branch's commits.
 */
async function listBranch(git: GitObjects, commit: string): Promise<TreeEntry[]> {
  try {
    return await listTree(git, commit);
  } catch (error) {
    if (error instanceof IntakeInterrupted || !(error instanceof IntakeProblem)) throw error;
    return [];
  }
}
