import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { FileSink } from '../file-collector.ts';
import { encodePath } from '../file-name.ts';
import { IntakeInterrupted, IntakeProblem } from '../intake-problem.ts';
import type { SourcedTime } from '../sourced-time.ts';
import { collectBranchFiles } from './collect-branch-files.ts';
import { GitObjects } from './git-objects.ts';
import { listFolder, readFolder } from './read-folder.ts';
import { readGit } from './read-git.ts';
import { readCommitTime } from './read-history.ts';
import { listTree } from './read-tree.ts';
import { readRefs } from './refs.ts';
import { listBlobIds, recordCommits, recordFiles, type WorkingFile } from './working-copy.ts';

/**
 * Collects the files in a git working copy, or in its HEAD commit if nothing is checked out.
 * Returns the commit time, because the files only have the time of the clone. If they differ from
 * the commit, their own times are used instead.
 */
export async function readClone(root: string, files: FileSink): Promise<SourcedTime | null> {
  const repository = join(root, '.git');
  if (listFolder(root).length === 1)
    return readRefs(repository).length > 0 ? readGit(repository, 'repository', files) : null;
  const [sink, storedFiles] = recordFiles(files);
  const newest = readFolder(root, {
    ...sink,
    offer: (name, bytes) => (name === '.git/.' ? null : sink.offer(name, bytes)),
  });
  try {
    return (await readCommit(root, files, storedFiles)) ?? newest;
  } catch (error) {
    // Without a readable commit, treat it as an ordinary folder.
    if (error instanceof IntakeInterrupted || !(error instanceof IntakeProblem)) throw error;
    return newest;
  }
}

/**
 * Returns the commit time if the working copy's files are all committed. Also records what's
 * missing from the working copy. Throws IntakeProblem.
 */
async function readCommit(
  root: string,
  files: FileSink,
  storedFiles: readonly WorkingFile[],
): Promise<SourcedTime | null> {
  const [git, commit] = await GitObjects.fromRepository(join(root, '.git'));
  try {
    const entries = await listTree(git, commit);
    for (const { path, kind } of entries)
      if (kind === 'submodule' && isEmpty(join(root, path))) files.skip(path, submoduleAdvice);
    const ids = storedFiles.map(({ content }) => listBlobIds(content));
    await recordCommits(git, { commit, entries }, storedFiles, files);
    await collectBranchFiles(git, files, { commit, entries }, ids.flat());
    const committed = new Set(entries.map(({ id }) => id));
    const isCommitted = ids.every((fileIds) => fileIds.some((id) => committed.has(id)));
    return isCommitted ? await readCommitTime(git, commit) : null;
  } finally {
    git.close();
  }
}

const submoduleAdvice =
  "it's a separate repository (a submodule) that wasn't cloned. Run `git submodule update --init` there";

function isEmpty(folder: string): boolean {
  try {
    return readdirSync(encodePath(folder)).length === 0;
  } catch {
    return true;
  }
}
