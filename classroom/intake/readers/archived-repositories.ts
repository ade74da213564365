import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { isInIgnoredFolder } from '../classify-path.ts';
import type { FileSink } from '../file-collector.ts';
import { intakeLimits } from '../intake-limits.ts';
import type { SourcedTime } from '../sourced-time.ts';
import { readGit } from './read-git.ts';
import { recordFiles, recordNestedCommits, type WorkingFile } from './working-copy.ts';

/**
 * Matches an internal git file in `.git/` or a bare `name.git/`. Captures the directory and the
 * path inside it.
 */
const gitFile =
  /^(.*\.git)\/(HEAD|packed-refs|shallow|config|description|(?:objects|refs)\/.+|hooks\/.+\.sample|info\/(?:exclude|refs))$/;
/** The only paths that are written to disk, so an archive can't plant a config, a hook or an alternate. */
const unpackedFile =
  /^(?:HEAD|shallow|objects\/(?:[0-9a-f]{2}\/[0-9a-f]{38,62}|pack\/pack-[0-9a-f]{40,64}\.(?:pack|idx)))$/;
const refFile = /^(?:packed-refs|refs\/[^\s]+)$/;
const maxRefBytes = 1024 * 1024;
const bareAdvice =
  "it's part of a bare git repository. Unpack the archive and clone the repository in its place";

/**
 * Handles git repositories inside a student's zip or tar archive. `sink` diverts git's internal
 * files to temporary directories and passes everything else on to the collector. Once the archive
 * has been read, call `read` to get the commit times, and then `close`.
 */
export class ArchivedRepositories {
  /** Pass this to the archive's reader. */
  readonly sink: FileSink;
  readonly #files: FileSink;
  readonly #storedFiles: readonly WorkingFile[];
  /** Keyed by the git directory's path in the archive. */
  readonly #repositories = new Map<string, { readonly dir: string; refs: string }>();
  #hasWorkingFiles = false;
  #bytes = 0;
  #entries = 0;

  constructor(files: FileSink) {
    const [sink, storedFiles] = recordFiles(files);
    this.#files = files;
    this.#storedFiles = storedFiles;
    this.sink = {
      ...sink,
      offer: (name, bytes) => {
        if (isGitFile(name)) return this.#shouldExtract(name, bytes) ? name : null;
        this.#hasWorkingFiles ||= !isInIgnoredFolder(name);
        return sink.offer(name, bytes);
      },
      add: (path, content, time) =>
        isGitFile(path) ? this.#unpack(path, content) : sink.add(path, content, time),
    };
  }

  /**
   * Records when the collected files were committed. If the archive has one repository and no
   * working copy, collects the files in its HEAD instead and returns that commit's time. Throws
   * IntakeProblem.
   */
  async read(): Promise<SourcedTime | null> {
    for (const [name, { dir, refs }] of this.#repositories) {
      const isBare = !/(?:^|\/)\.git$/.test(name);
      const isOnlyContent =
        this.#repositories.size === 1 &&
        (isBare ? this.#storedFiles.length === 0 : !this.#hasWorkingFiles);
      const isReadable = !this.#isTooLarge() && (isOnlyContent || !isBare);
      if (isBare && !isReadable) this.#files.skip(`${name}/HEAD`, bareAdvice);
      if (!isReadable) continue;
      writeFileSync(join(dir, 'packed-refs'), refs);
      if (isOnlyContent) return readGit(dir, 'repository', this.#files);
      await recordNestedCommits(dir, name.replace(/[^/]*$/, ''), this.#storedFiles, this.#files);
    }
    return null;
  }

  close(): void {
    for (const { dir } of this.#repositories.values())
      rmSync(dir, { recursive: true, force: true });
  }

  #shouldExtract(name: string, bytes: number): boolean {
    const path = gitFile.exec(name)![2]!;
    if (!unpackedFile.test(path) && !(refFile.test(path) && bytes < maxRefBytes)) return false;
    this.#bytes += bytes;
    this.#entries += 1;
    return !this.#isTooLarge();
  }

  #isTooLarge(): boolean {
    return (
      this.#bytes > intakeLimits.archiveBytes ||
      this.#entries > intakeLimits.entries ||
      this.#repositories.size > intakeLimits.archives
    );
  }

  #unpack(name: string, content: Buffer): false {
    const [, gitDir = '', path = ''] = gitFile.exec(name)!;
    const repository = this.#repositories.get(gitDir) ?? {
      dir: mkdtempSync(join(tmpdir(), 'course-git-')),
      refs: '',
    };
    this.#repositories.set(gitDir, repository);
    if (unpackedFile.test(path)) {
      mkdirSync(dirname(join(repository.dir, path)), { recursive: true });
      writeFileSync(join(repository.dir, path), content);
    } else if (path === 'packed-refs') repository.refs += content.toString();
    // A loose ref overrides a packed one, so it goes first.
    else repository.refs = `${content.toString().trim()} ${path}\n${repository.refs}`;
    return false;
  }
}

/** Excludes repositories in folders such as `node_modules`, which aren't the student's. */
function isGitFile(name: string): boolean {
  const [, gitDir] = gitFile.exec(name) ?? [];
  return gitDir !== undefined && !isInIgnoredFolder(gitDir);
}
