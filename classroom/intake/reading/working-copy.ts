import { createHash } from 'node:crypto';
import type { FileSink } from '../file-collector.ts';
import { IntakeInterrupted, IntakeProblem } from '../intake-problem.ts';
import { GitObjects } from './git-objects.ts';
import type { Head } from './read-elsewhere.ts';
import { dateBlobs } from './read-history.ts';
import { listTree } from './read-tree.ts';

/** A file that was collected, and that a repository beside it may know. */
export interface WorkingFile {
  /** Its name in the folder or archive. */
  readonly name: string;
  /** The path under which it was collected. */
  readonly path: string;
  readonly content: Buffer;
}

/** Returns a sink that passes everything on to `files`, and the list in which it records the files that were kept. */
export function recordFiles(files: FileSink): [FileSink, readonly WorkingFile[]] {
  const kept: WorkingFile[] = [];
  const names = new Map<string | null, string>();
  const sink: FileSink = {
    offer(name, bytes) {
      const path = files.offer(name, bytes);
      names.set(path, name);
      return path;
    },
    add(path, content, time) {
      const isKept = files.add(path, content, time);
      if (isKept) kept.push({ name: names.get(path)!, path, content });
      return isKept;
    },
    skip: (name, why) => files.skip(name, why),
    recordBranchFile: (file) => files.recordBranchFile(file),
    recordCommit: (path, commit) => files.recordCommit(path, commit),
  };
  return [sink, kept];
}

/** Records when each file of a working copy was committed. Names are relative to its root. Throws IntakeProblem. */
export async function noteCommits(
  git: GitObjects,
  { commit, entries }: Head,
  kept: readonly WorkingFile[],
  files: FileSink,
): Promise<void> {
  const blobs = entries.filter(({ kind }) => kind === 'file');
  const ids = kept.map(({ content }) => blobIds(content));
  const headBlobs = blobs.map(({ id }) => id);
  const times = await dateBlobs(git, commit, headBlobs, ids.flat());
  kept.forEach(({ name, path }, index) => {
    const own = ids[index]!.find((id) => times.has(id));
    const id = own ?? blobs.find((entry) => entry.path === name)?.id;
    if (id) files.recordCommit(path, { time: times.get(id)!, isModified: own === undefined });
  });
}

/**
 * The same for a repository somewhere in a folder or archive, whose files' names start with `prefix`. If it can't be read, the
 * files keep their own times.
 */
export async function noteNestedCommits(
  repository: string,
  prefix: string,
  kept: readonly WorkingFile[],
  files: FileSink,
): Promise<void> {
  const own = kept
    .filter(({ name }) => name.startsWith(prefix))
    .map((file) => ({ ...file, name: file.name.slice(prefix.length) }));
  if (own.length === 0) return;
  try {
    const [git, commit] = await GitObjects.ofRepository(repository);
    try {
      await noteCommits(git, { commit, entries: await listTree(git, commit) }, own, files);
    } finally {
      git.close();
    }
  } catch (error) {
    if (error instanceof IntakeInterrupted || !(error instanceof IntakeProblem)) throw error;
  }
}

/** What git can call a file's content. On Windows, it can write other line ends than it keeps. */
export function blobIds(content: Buffer): string[] {
  const plain = Buffer.from(content.toString('latin1').replaceAll('\r\n', '\n'), 'latin1');
  return [content, plain].flatMap((bytes) => ['sha1', 'sha256'].map((hash) => blobId(hash, bytes)));
}

/** https://git-scm.com/book/en/v2/Git-Internals-Git-Objects */
function blobId(hash: string, content: Buffer): string {
  return createHash(hash).update(`blob ${content.length}\0`).update(content).digest('hex');
}
