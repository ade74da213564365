import type { FileSink } from '../file-collector.ts';
import type { SourcedTime } from '../sourced-time.ts';
import { GitObjects } from './git-objects.ts';
import { noteElsewhere } from './read-elsewhere.ts';
import { dateBlobs, readCommitTime } from './read-history.ts';
import { listTree, readContents } from './read-tree.ts';

/** Collects the ordinary files of a bare repository's HEAD or of a bundle. Gives the commit's time. Throws IntakeProblem. */
export async function readGit(
  path: string,
  kind: 'repository' | 'bundle',
  files: FileSink,
): Promise<SourcedTime> {
  const [git, commit] =
    kind === 'bundle' ? await GitObjects.ofBundle(path) : await GitObjects.ofRepository(path);
  try {
    const time = await readCommitTime(git, commit);
    const entries = await listTree(git, commit);
    const wanted = entries.flatMap(({ path: name, kind: what, id, bytes }) => {
      if (what !== 'file') files.skip(name, linkAdvice);
      const kept = what === 'file' ? files.offer(name, bytes) : null;
      return kept === null ? [] : [{ kept, id }];
    });
    const blobs = wanted.map(({ id }) => id);
    const contents = await readContents(git, blobs);
    const times = await dateBlobs(git, commit, blobs);
    wanted.forEach(({ kept, id }, index) => {
      if (files.add(kept, contents[index]!))
        files.recordCommit(kept, { time: times.get(id)!, isModified: false });
    });
    const ids = entries.map(({ id }) => id);
    await noteElsewhere(git, files, { commit, entries }, ids);
    return time;
  } finally {
    git.close();
  }
}

const linkAdvice = "it's a link or a nested repository, not a regular file";
