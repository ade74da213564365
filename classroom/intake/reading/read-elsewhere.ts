import { getFileKind } from '../entry.ts';
import type { FileSink } from '../file-collector.ts';
import { intakeLimits } from '../intake-limits.ts';
import { IntakeInterrupted, IntakeProblem } from '../intake-problem.ts';
import type { GitObjects } from './git-objects.ts';
import { listTree, readContents, type TreeEntry } from './read-tree.ts';
import { listBranches } from './refs.ts';

const mostFiles = 200;
const mostBranches = 20;

/** The commit of HEAD with all that it holds. */
export interface Head {
  readonly commit: string;
  readonly entries: readonly TreeEntry[];
}

/**
 * Notes the TypeScript of a repository that does not count: what is only on another branch, or in a commit that was not checked
 * out. `counting` are the ids of the contents that count.
 */
export async function noteElsewhere(
  git: GitObjects,
  files: FileSink,
  { commit, entries }: Head,
  counting: readonly string[],
): Promise<void> {
  const seen = new Set(counting);
  const note = async (branch: string, tree: readonly TreeEntry[]) => {
    const found = tree.filter((entry) => isTypeScript(entry) && !seen.has(entry.id));
    const few = found.slice(0, mostFiles);
    for (const { id } of few) seen.add(id);
    const contents = await readContents(
      git,
      few.map(({ id }) => id),
    );
    few.forEach(({ path }, index) => {
      files.recordBranchFile({ branch, path, text: contents[index]!.toString('utf8') });
    });
  };
  await note('HEAD', entries);
  const branches = new Map(listBranches(git.refs).map((ref) => [ref.commit, ref.name]));
  branches.delete(commit);
  for (const [other, name] of [...branches].slice(0, mostBranches))
    await note(name, await listBranch(git, other));
}

function isTypeScript({ kind, path, bytes }: TreeEntry): boolean {
  return kind === 'file' && getFileKind(path) === 'typescript' && bytes <= intakeLimits.fileBytes;
}

/** A clone can lack the commits of a branch. */
async function listBranch(git: GitObjects, commit: string): Promise<TreeEntry[]> {
  try {
    return await listTree(git, commit);
  } catch (error) {
    if (error instanceof IntakeInterrupted || !(error instanceof IntakeProblem)) throw error;
    return [];
  }
}
