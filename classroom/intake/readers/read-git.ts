import type { FileSink } from '../file-collector.ts';
import type { SourcedTime } from '../sourced-time.ts';
import { collectBranchFiles } from './collect-branch-files.ts';
import { GitObjects } from './git-objects.ts';
import { dateBlobs, readCommitTime } from './read-history.ts';
import { readSnapshots } from './read-snapshots.ts';
import { listTree, readBlobs } from './read-tree.ts';

/**
 * Collects the regular files in the HEAD of a bare repository or a bundle, and returns the commit
 * time. Throws IntakeProblem.
 */
export async function readGit(
  path: string,
  kind: 'repository' | 'bundle',
  files: FileSink,
): Promise<SourcedTime> {
  const [git, commit] =
    kind === 'bundle' ? await GitObjects.fromBundle(path) : await GitObjects.fromRepository(path);
  try {
    const time = await readCommitTime(git, commit);
    const entries = await listTree(git, commit);
    const wanted = entries.flatMap(({ path: name, kind: entryKind, id, bytes }) => {
      if (entryKind !== 'file') files.skip(name, linkAdvice);
      const storedPath = entryKind === 'file' ? files.offer(name, bytes) : null;
      return storedPath === null ? [] : [{ storedPath, id }];
    });
    const blobs = wanted.map(({ id }) => id);
    const contents = await readBlobs(git, blobs);
    const times = await dateBlobs(git, commit, blobs);
    wanted.forEach(({ storedPath, id }, index) => {
      if (files.add(storedPath, contents[index]!))
        files.recordCommit(storedPath, { time: times.get(id)!, isModified: false });
    });
    files.history?.add(
      wanted.map(({ storedPath }) => storedPath),
      await readSnapshots(git, commit, files.history.sinceMs, false),
    );
    const ids = entries.map(({ id }) => id);
    await collectBranchFiles(git, files, { commit, entries }, ids);
    return time;
  } finally {
    git.close();
  }
}

const linkAdvice = "it's a link or a nested repository, not a regular file";
