import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { FileSink } from '../file-collector.ts';
import { encodePath } from '../file-name.ts';
import { IntakeInterrupted, IntakeProblem } from '../intake-problem.ts';
import type { SourcedTime } from '../sourced-time.ts';
import { GitObjects } from './git-objects.ts';
import { noteElsewhere } from './read-elsewhere.ts';
import { listFolder, readFolder } from './read-folder.ts';
import { readGit } from './read-git.ts';
import { readCommitTime } from './read-history.ts';
import { listTree } from './read-tree.ts';
import { readRefs } from './refs.ts';
import { blobIds, noteCommits, recordFiles, type WorkingFile } from './working-copy.ts';

/**
 * Collects the files of a repository's working copy, or those of its commit where nothing was checked out. Gives the commit's time:
 * the files carry that of the clone. Where the files are not those of the commit, their own time counts.
 */
export async function readClone(root: string, files: FileSink): Promise<SourcedTime | null> {
  const repository = join(root, '.git');
  if (listFolder(root).length === 1)
    return readRefs(repository).length > 0 ? readGit(repository, 'repository', files) : null;
  const [sink, kept] = recordFiles(files);
  const newest = readFolder(root, {
    ...sink,
    offer: (name, bytes) => (name === '.git/.' ? null : sink.offer(name, bytes)),
  });
  try {
    return (await readCommit(root, files, kept)) ?? newest;
  } catch (error) {
    // Without a readable commit it is a folder like any other.
    if (error instanceof IntakeInterrupted || !(error instanceof IntakeProblem)) throw error;
    return newest;
  }
}

/** Gives the time of the commit if the working copy has its files. Notes what the working copy lacks. Throws IntakeProblem. */
async function readCommit(
  root: string,
  files: FileSink,
  kept: readonly WorkingFile[],
): Promise<SourcedTime | null> {
  const [git, commit] = await GitObjects.ofRepository(join(root, '.git'));
  try {
    const entries = await listTree(git, commit);
    for (const { path, kind } of entries)
      if (kind === 'submodule' && isEmpty(join(root, path))) files.skip(path, submoduleAdvice);
    const ids = kept.map(({ content }) => blobIds(content));
    await noteCommits(git, { commit, entries }, kept, files);
    await noteElsewhere(git, files, { commit, entries }, ids.flat());
    const committed = new Set(entries.map(({ id }) => id));
    const isCommitted = ids.every((own) => own.some((id) => committed.has(id)));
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
