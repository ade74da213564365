import { mkdirSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { createTempFolder, removeTempFolder } from '../../../../platform/index.ts';
import { isInIgnoredFolder } from '../classify-path.ts';
import type { FileSink } from '../file-collector.ts';
import { intakeLimits } from '../intake-limits.ts';
import { describeBadPath, IntakeProblem } from '../intake-problem.ts';
import type { SourcedTime } from '../sourced-time.ts';
import { bareAdvice } from './read-folder.ts';
import { readGit } from './read-git.ts';
import { WorkingCopies } from './working-copies.ts';

/**
 * Matches an internal git file in `.git/` or a bare `name.git/`. Captures the directory and the
 * path inside it.
 */
const gitFile =
  /^(.*\.git)\/(HEAD|packed-refs|shallow|config|description|(?:objects|refs|reftable)\/.+|hooks\/.+\.sample|info\/(?:exclude|refs))$/;
/**
 * The only paths that are written to disk, so an archive can't plant a hook or an alternate. No name
 * starts with a dot, which rules out `..`.
 */
const unpackedFile =
  /^(?:HEAD|packed-refs|shallow|config|objects\/(?:[0-9a-f]{2}\/[0-9a-f]+|pack\/[\w-]+\.(?:pack|idx))|(?:refs|reftable)(?:\/[^./\\][^/\\]*)+)$/;

/**
 * Handles git repositories inside a student's zip or tar archive. `sink` accepts git's internal
 * files, which go to `unpack`, and passes everything else on to the collector. Once the archive
 * has been read, call `read` to get the commit times, and then `close`.
 */
export class ArchivedRepositories {
  /** Pass this to the archive's reader. */
  readonly sink: FileSink;
  readonly #files: FileSink;
  readonly #copies: WorkingCopies;
  /** The temporary directories, by the git directory's path in the archive. */
  readonly #dirs = new Map<string, string>();
  /** Why unpacking stopped, if it did. */
  #problem: string | undefined;
  #hasWorkingFiles = false;
  #bytes = 0;
  #entries = 0;

  constructor(files: FileSink) {
    this.#files = files;
    this.#copies = new WorkingCopies(files);
    const { sink } = this.#copies;
    this.sink = {
      ...sink,
      offer: (name, bytes) => {
        if (isGitFile(name)) return this.#shouldUnpack(name, bytes) ? name : null;
        this.#hasWorkingFiles ||= !isInIgnoredFolder(name);
        return sink.offer(name, bytes);
      },
    };
  }

  /**
   * Records when the collected files were committed. If the archive has one repository and no
   * working copy, collects the files in its HEAD instead and returns that commit's time. Throws
   * IntakeProblem.
   */
  async read(): Promise<SourcedTime | null> {
    const names = [...this.#dirs.keys()];
    const bare = names.filter((name) => !/(?:^|\/)\.git$/.test(name));
    const hasFiles = bare.length > 0 ? this.#copies.storedFiles.length > 0 : this.#hasWorkingFiles;
    if (names.length === 1 && !hasFiles)
      return readGit(this.#locate(names[0]!), 'repository', this.#files);
    for (const name of bare) this.#files.skip(`${name}/HEAD`, bareAdvice);
    await this.#copies.date((name) => this.#locate(name));
    return null;
  }

  close(): void {
    for (const dir of this.#dirs.values()) removeTempFolder(dir);
  }

  #locate(name: string): string {
    const dir = this.#dirs.get(name);
    if (dir && !this.#problem) return dir;
    throw new IntakeProblem(this.#problem ?? "the archive doesn't have the repository's data");
  }

  #shouldUnpack(name: string, bytes: number): boolean {
    const [, gitDir = '', path = ''] = gitFile.exec(name)!;
    this.#copies.notice(name);
    if (!unpackedFile.test(path)) return false;
    this.#bytes += bytes;
    this.#entries += 1;
    const { archiveBytes, entries, archives } = intakeLimits;
    if (!this.#dirs.has(gitDir) && this.#dirs.size <= archives)
      this.#dirs.set(gitDir, createTempFolder('course-git-'));
    if (this.#bytes > archiveBytes || this.#entries > entries || this.#dirs.size > archives)
      this.#problem ??= `git's data in the archive exceeds ${archiveBytes} bytes, ${entries} files or ${archives} repositories. Unpack the archive in place`;
    return !this.#problem;
  }

  /** Writes one of git's files to a temporary directory, without holding it in memory. */
  async unpack(name: string, content: AsyncIterable<Uint8Array>): Promise<void> {
    const [, gitDir = '', path = ''] = gitFile.exec(name)!;
    const target = join(this.#dirs.get(gitDir)!, path);
    try {
      mkdirSync(dirname(target), { recursive: true });
      await writeFile(target, content);
    } catch (error) {
      this.#problem = `it can't be unpacked, because ${describeBadPath(error)}`;
    }
  }
}

/** Excludes repositories in folders such as `node_modules`, which aren't the student's. */
export function isGitFile(name: string): boolean {
  const [, gitDir] = gitFile.exec(name) ?? [];
  return gitDir !== undefined && !isInIgnoredFolder(gitDir);
}
