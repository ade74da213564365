import type { FileSink } from '../file-collector.ts';
import { IntakeProblem } from '../intake-problem.ts';
import type { SourcedTime } from '../sourced-time.ts';
import { collectBranchFiles } from './collect-branch-files.ts';
import { listTree, readObject, readSizes } from './read-tree.ts';
import { type Repository, withRepository } from './repository.ts';
import { WorkingCopies } from './working-copies.ts';

/**
 * Collects the regular files in the HEAD of a bare repository or a bundle, and returns the commit
 * time. Throws IntakeProblem.
 */
export async function readGit(
  path: string,
  kind: 'repository' | 'bundle',
  files: FileSink,
): Promise<SourcedTime> {
  const time = await withRepository(path, kind, (repository) => readHead(repository, files));
  if (time) return time;
  throw new IntakeProblem("its HEAD doesn't point to a commit. Perhaps nothing was pushed");
}

/** Collects the regular files in an open repository's HEAD, and returns the commit time. */
export async function readHead(repository: Repository, files: FileSink): Promise<SourcedTime> {
  const { git, head } = repository;
  const checkout = new WorkingCopies(files);
  const entries = await listTree(git, head);
  const ids = entries.map(({ id }) => id);
  const sizes = await readSizes(git, entries);
  const wanted = entries.flatMap(({ path, kind, id }, index) => {
    if (kind !== 'file') files.skip(path, linkAdvice);
    const storedPath = kind === 'file' ? checkout.sink.offer(path, sizes[index] ?? 0) : null;
    return storedPath === null ? [] : [{ storedPath, id }];
  });
  for (const { storedPath, id } of wanted) checkout.sink.add(storedPath, await readObject(git, id));
  const { time, prefix } = await checkout.recordCommits(repository, entries, '');
  await collectBranchFiles(repository, entries, { ids, prefix }, files);
  return time;
}

const linkAdvice = "it's a link or a nested repository, not a regular file";
