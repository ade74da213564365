import { createHash } from 'node:crypto';
import { isProjectEntry, projectDir } from '../../../../grader/index.ts';
import type { FileSink } from '../file-collector.ts';
import { intakeLimits } from '../intake-limits.ts';
import { assertUnreadable, IntakeProblem } from '../intake-problem.ts';
import type { SourcedTime } from '../sourced-time.ts';
import { readCommitTimes } from './read-history.ts';
import { readSnapshots } from './read-snapshots.ts';
import { listTree, type TreeEntry } from './read-tree.ts';
import { getObjectFormat, type Repository, withRepository } from './repository.ts';

/** A collected file that may be tracked by a git repository. */
interface WorkingFile {
  /** Its name in the folder or archive. */
  readonly name: string;
  /** The path under which it was collected. */
  readonly path: string;
  readonly content: Buffer;
}

/** How a working copy compares with its HEAD commit. */
interface Status {
  /** When HEAD was committed. */
  readonly time: SourcedTime;
  readonly isModified: boolean;
  /** The blob ids of its files. */
  readonly ids: readonly string[];
  /** What its paths lack: the name of the project's directory, if the repository is a project. */
  readonly prefix: string;
}

/**
 * Finds the git working copies in a folder or archive, and dates their files. Read the folder or
 * archive into `sink` first, which passes everything on to the collector.
 */
export class WorkingCopies {
  readonly sink: FileSink;
  readonly storedFiles: WorkingFile[] = [];
  /** The folders that have a `.git`. Each is empty or ends in a slash. */
  readonly #roots = new Set<string>();
  readonly #files: FileSink;

  constructor(files: FileSink) {
    const names = new Map<string | null, string>();
    this.#files = files;
    this.sink = {
      offer: (name, bytes) => {
        this.notice(name);
        const path = files.offer(name, bytes);
        names.set(path, name);
        return path;
      },
      add: (path, content, time) => {
        const isStored = files.add(path, content, time);
        if (isStored) this.storedFiles.push({ name: names.get(path)!, path, content });
        return isStored;
      },
      skip: (name, reason) => {
        this.notice(name);
        files.skip(name, reason);
      },
      inventory: files.inventory,
      history: files.history,
    };
  }

  /** Remembers a working copy if the name is its `.git`, or something in there. */
  notice(name: string): void {
    const [, root] = /^(|.*?\/)\.git(?:\/|$)/.exec(name) ?? [];
    if (root !== undefined) this.#roots.add(root);
  }

  /**
   * Dates the files of each working copy, or records why its history can't be read. `locate` returns
   * the path of a `.git` on disk, and `inspect` can look at the top-level repository while it's open.
   */
  async date(
    locate: (name: string) => string,
    inspect?: (repository: Repository, entries: TreeEntry[], status: Status) => Promise<void>,
  ): Promise<void> {
    // A nested repository comes later, so that its commits replace those of the one around it.
    const roots = [...this.#roots].filter((root) => !root || this.#list(root).length > 0).sort();
    for (const [index, root] of roots.entries()) {
      try {
        if (index >= intakeLimits.archives)
          throw new IntakeProblem(`there are more than ${intakeLimits.archives} repositories`);
        await withRepository(locate(`${root}.git`), 'repository', async (repository) => {
          const entries = await listTree(repository.git, repository.head);
          const status = await this.recordCommits(repository, entries, root);
          if (root === '') await inspect?.(repository, entries, status);
        });
      } catch (error) {
        assertUnreadable(error);
        for (const { path } of this.#list(root))
          this.#files.history?.problems.set(path, error.message);
      }
    }
  }

  /** Records when each file in `root` was committed. `entries` are HEAD's. Throws IntakeProblem. */
  async recordCommits(
    repository: Repository,
    entries: readonly TreeEntry[],
    root: string,
  ): Promise<Status> {
    const blobs = entries.filter(({ kind }) => kind === 'file');
    const headIds = new Set(blobs.map(({ id }) => id));
    const files = this.#list(root);
    const ids = files.map(({ content }) => listBlobIds(content, getObjectFormat(repository.head)));
    const isModified = ids.some((candidates) => !candidates.some((id) => headIds.has(id)));
    const { history } = this.#files;
    const isProject = files.some(({ name, path }) => name === `${root}run` && isProjectEntry(path));
    const prefix = isProject ? `${projectDir}/` : '';
    const { snapshots, missing } = await readSnapshots(repository, history, isModified, prefix);
    const oldIds = snapshots.flatMap((one) => one.files.map(({ id }) => id));
    const times = await readCommitTimes(
      repository,
      new Set([...ids.flat(), ...headIds, ...oldIds]),
    );
    const { commits } = this.#files.inventory;
    files.forEach(({ name, path }, index) => {
      const committedId = ids[index]!.find((id) => times.has(id) || headIds.has(id));
      const id = committedId ?? blobs.find((entry) => root + entry.path === name)?.id;
      if (id) commits.set(path, { time: times.get(id), isModified: !committedId });
    });
    history?.add(
      files.map(({ path }) => path),
      { snapshots: snapshots.map((one) => ({ ...one, getTime: times.get })), missing },
    );
    return { time: times.head, isModified, ids: ids.flat(), prefix };
  }

  #list(root: string): WorkingFile[] {
    return this.storedFiles.filter(({ name }) => name.startsWith(root));
  }
}

/**
 * Lists the blob ids that git could have for this content. On Windows, it may check out different
 * line endings than it stores. See https://git-scm.com/book/en/v2/Git-Internals-Git-Objects.
 */
function listBlobIds(content: Buffer, objectFormat: string): string[] {
  const withLf = Buffer.from(content.toString('latin1').replaceAll('\r\n', '\n'), 'latin1');
  return [content, withLf].map((bytes) =>
    createHash(objectFormat).update(`blob ${bytes.length}\0`).update(bytes).digest('hex'),
  );
}
