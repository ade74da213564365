import { createHash } from 'node:crypto';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { FileSink } from '../collected-files.ts';
import { encodePath } from '../file-name.ts';
import type { HandInTime } from '../hand-in-time.ts';
import { IntakeInterrupted, IntakeProblem } from '../intake-problem.ts';
import { GitObjects } from './git-objects.ts';
import { noteElsewhere } from './read-elsewhere.ts';
import { listFolder, readFolder } from './read-folder.ts';
import { readCommitTime, readGit } from './read-git.ts';
import { listTree } from './read-tree.ts';
import { readRefs } from './refs.ts';

/**
 * Collects the files of a repository's working copy, or those of its commit where nothing was checked out. Gives the commit's time:
 * the files carry that of the clone. Where the files are not those of the commit, their own time counts.
 */
export async function readClone(root: string, files: FileSink): Promise<HandInTime | null> {
  const repository = join(root, '.git');
  if (listFolder(root).length === 1)
    return readRefs(repository).length > 0 ? readGit(repository, 'repository', files) : null;
  const kept: Buffer[] = [];
  const newest = readFolder(root, {
    offer: (name, bytes) => (name === '.git/.' ? null : files.offer(name, bytes)),
    leaveOut: (name, why) => files.leaveOut(name, why),
    noteElsewhere: (file) => files.noteElsewhere(file),
    keep: (path, content, time) => {
      const isKept = files.keep(path, content, time);
      if (isKept) kept.push(content);
      return isKept;
    },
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
  kept: readonly Buffer[],
): Promise<HandInTime | null> {
  const [git, commit] = await GitObjects.ofRepository(join(root, '.git'));
  try {
    const entries = await listTree(git, commit);
    for (const { path, kind } of entries)
      if (kind === 'submodule' && isEmpty(join(root, path))) files.leaveOut(path, submoduleAdvice);
    const ids = kept.map(blobIds);
    await noteElsewhere(git, files, { commit, entries }, ids.flat());
    const committed = new Set(entries.map(({ id }) => id));
    const isCommitted = ids.every((own) => own.some((id) => committed.has(id)));
    return isCommitted ? await readCommitTime(git, commit) : null;
  } finally {
    git.close();
  }
}

const submoduleAdvice =
  'it is a repository of its own (a submodule), which was not cloned. Run `git submodule update --init` there';

function isEmpty(folder: string): boolean {
  try {
    return readdirSync(encodePath(folder)).length === 0;
  } catch {
    return true;
  }
}

/** What git can call a file's content. On Windows, it can write other line ends than it keeps. */
function blobIds(content: Buffer): string[] {
  const plain = Buffer.from(content.toString('latin1').replaceAll('\r\n', '\n'), 'latin1');
  return [content, plain].flatMap((bytes) => ['sha1', 'sha256'].map((hash) => blobId(hash, bytes)));
}

/** https://git-scm.com/book/en/v2/Git-Internals-Git-Objects */
function blobId(hash: string, content: Buffer): string {
  return createHash(hash).update(`blob ${content.length}\0`).update(content).digest('hex');
}
