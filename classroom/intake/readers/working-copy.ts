import { createHash } from 'node:crypto';
import type { FileSink } from '../file-collector.ts';
import { IntakeInterrupted, IntakeProblem } from '../intake-problem.ts';
import type { Head } from './collect-branch-files.ts';
import { GitObjects } from './git-objects.ts';
import { dateBlobs } from './read-history.ts';
import { readSnapshots } from './read-snapshots.ts';
import { listTree } from './read-tree.ts';

/** A collected file that may be tracked by a git repository. */
export interface WorkingFile {
  /** Its name in the folder or archive. */
  readonly name: string;
  /** The path under which it was collected. */
  readonly path: string;
  readonly content: Buffer;
}

/**
 * Returns a sink that forwards everything to `files`, and an array in which it records the files
 * that were stored.
 */
export function recordFiles(files: FileSink): [FileSink, readonly WorkingFile[]] {
  const storedFiles: WorkingFile[] = [];
  const names = new Map<string | null, string>();
  const sink: FileSink = {
    offer(name, bytes) {
      const path = files.offer(name, bytes);
      names.set(path, name);
      return path;
    },
    add(path, content, time) {
      const isStored = files.add(path, content, time);
      if (isStored) storedFiles.push({ name: names.get(path)!, path, content });
      return isStored;
    },
    skip: (name, reason) => files.skip(name, reason),
    recordBranchFile: (file) => files.recordBranchFile(file),
    recordCommit: (path, commit) => files.recordCommit(path, commit),
    history: files.history,
  };
  return [sink, storedFiles];
}

/**
 * Records when each file in a working copy was committed. Names are relative to its root. Throws
 * IntakeProblem.
 */
export async function recordCommits(
  git: GitObjects,
  { commit, entries }: Head,
  storedFiles: readonly WorkingFile[],
  files: FileSink,
): Promise<void> {
  const blobs = entries.filter(({ kind }) => kind === 'file');
  const ids = storedFiles.map(({ content }) => listBlobIds(content));
  const headBlobs = blobs.map(({ id }) => id);
  const times = await dateBlobs(git, commit, headBlobs, ids.flat());
  storedFiles.forEach(({ name, path }, index) => {
    const committedId = ids[index]!.find((id) => times.has(id));
    const id = committedId ?? blobs.find((entry) => entry.path === name)?.id;
    if (id)
      files.recordCommit(path, { time: times.get(id)!, isModified: committedId === undefined });
  });
  const isModified = ids.some((candidates) => !candidates.some((id) => headBlobs.includes(id)));
  files.history?.add(
    storedFiles.map(({ path }) => path),
    await readSnapshots(git, commit, files.history.sinceMs, isModified),
  );
}

/**
 * Records commit times for a repository nested in a folder or archive, whose file names start with
 * `prefix`. If it can't be read, the files keep their own times.
 */
export async function recordNestedCommits(
  repository: string,
  prefix: string,
  storedFiles: readonly WorkingFile[],
  files: FileSink,
): Promise<void> {
  const nestedFiles = storedFiles
    .filter(({ name }) => name.startsWith(prefix))
    .map((file) => ({ ...file, name: file.name.slice(prefix.length) }));
  if (nestedFiles.length === 0) return;
  try {
    const [git, commit] = await GitObjects.fromRepository(repository);
    try {
      await recordCommits(
        git,
        { commit, entries: await listTree(git, commit) },
        nestedFiles,
        files,
      );
    } finally {
      git.close();
    }
  } catch (error) {
    if (error instanceof IntakeInterrupted || !(error instanceof IntakeProblem)) throw error;
  }
}

/**
 * Lists the blob ids that git could have for this content. On Windows, it may check out different
 * line endings than it stores.
 */
export function listBlobIds(content: Buffer): string[] {
  const withLf = Buffer.from(content.toString('latin1').replaceAll('\r\n', '\n'), 'latin1');
  return [content, withLf].flatMap((bytes) =>
    ['sha1', 'sha256'].map((hash) => computeBlobId(hash, bytes)),
  );
}

/** https://git-scm.com/book/en/v2/Git-Internals-Git-Objects */
function computeBlobId(hash: string, content: Buffer): string {
  return createHash(hash).update(`blob ${content.length}\0`).update(content).digest('hex');
}
