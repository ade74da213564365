import type { FileSink } from '../file-collector.ts';
import { IntakeProblem } from '../intake-problem.ts';
import type { SourcedTime } from '../sourced-time.ts';
import { collectBranchFiles } from './collect-branch-files.ts';
import { listTree, readObjects, readSizes } from './read-tree.ts';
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
  const sizes = await readSizes(git, ids);
  const wanted = entries.flatMap(({ path, kind, id }) => {
    if (kind !== 'file') files.skip(path, linkAdvice);
    const storedPath = kind === 'file' ? checkout.sink.offer(path, sizes.get(id) ?? 0) : null;
    return storedPath === null ? [] : [{ storedPath, id }];
  });
  const contents = await readObjects(
    git,
    wanted.map(({ id }) => id),
  );
  for (const [index, { storedPath }] of wanted.entries())
    checkout.sink.add(storedPath, contents[index]!);
  const { time } = await checkout.recordCommits(repository, entries, '');
  await collectBranchFiles(repository, entries, ids, files);
  return time;
}

const linkAdvice = "it's a link or a nested repository, not a regular file";
