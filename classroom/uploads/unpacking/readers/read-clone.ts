import { join } from 'node:path';
import { listDirNames } from '../entry.ts';
import type { FileSink } from '../file-collector.ts';
import type { SourcedTime } from '../sourced-time.ts';
import { collectBranchFiles } from './collect-branch-files.ts';
import { listFolder, readFolder } from './read-folder.ts';
import { readHead } from './read-git.ts';
import { withRepository } from './repository.ts';
import { WorkingCopies } from './working-copies.ts';

/**
 * Collects the files in a git working copy, or in its HEAD commit if nothing is checked out.
 * Returns the commit time, because the files only have the time of the clone. If they differ from
 * the commit, their own times are used instead.
 */
export async function readClone(root: string, files: FileSink): Promise<SourcedTime | null> {
  if (listFolder(root).length === 1)
    return withRepository(join(root, '.git'), 'repository', (one) => readHead(one, files));
  const copies = new WorkingCopies(files);
  copies.notice('.git');
  let time = readFolder(root, {
    ...copies.sink,
    offer: (name, bytes) => (name === '.git/.' ? null : copies.sink.offer(name, bytes)),
  });
  await copies.date(
    (name) => join(root, name),
    async (repository, entries, status) => {
      for (const { path, kind } of entries) {
        if (kind === 'submodule' && listDirNames(join(root, path)).length === 0)
          files.skip(path, submoduleAdvice);
      }
      await collectBranchFiles(repository, entries, status, files);
      if (!status.isModified) time = status.time;
    },
  );
  return time;
}

const submoduleAdvice =
  "it's a separate repository (a submodule) that wasn't cloned. Run `git submodule update --init` there";
