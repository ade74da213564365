import { randomUUID } from 'node:crypto';
import { mkdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { isProjectEntry } from '../../../grader/index.ts';
import { removeAtExit, removeTempFolder } from '../../../platform/index.ts';
import { escapeControlChars } from '../../../text/index.ts';
import { isForbidden } from '../../inputs/common/file-errors.ts';
import type { LocatedAttempt } from './attempt.ts';
import type { CommitHistory } from './commit-history.ts';
import { getFileKind } from './entry.ts';
import { FileCollector } from './file-collector.ts';
import { isInside } from './file-name.ts';
import { mayBeImported, toForbiddenFile } from './forbidden-file.ts';
import { intakeLimits } from './intake-limits.ts';
import { assertUnreadable, IntakeInterrupted, IntakeProblem } from './intake-problem.ts';
import { Inventory } from './inventory.ts';
import { storeTree } from './pack-tree.ts';
import { ProjectLocator } from './project-locator.ts';
import { readArchive } from './readers/read-archive.ts';
import { readPart } from './readers/read-part.ts';
import { respellImportedFiles } from './respell-imports.ts';
import type { ForbiddenFile } from './side-file.ts';
import { chooseTime, type SourcedTime } from './sourced-time.ts';

/**
 * The contents of one attempt, which is one upload of a student's work. Its TypeScript files are
 * stored in a directory named after their hash, called a tree.
 */
export interface AttemptContents extends Readonly<Inventory> {
  /**
   * The hash of all stored files, which is also their directory name in `trees`. Empty if the
   * attempt couldn't be read.
   */
  readonly tree: string;
  /** The content hash of each stored file, sorted by relative path. */
  readonly files: ReadonlyMap<string, string>;
  /** The files that were only stored because others import them. */
  readonly imported: ReadonlySet<string>;
  /** The submission time, or null if unknown. */
  readonly time: SourcedTime | null;
  /** Why none of it can be graded, or null if it was read successfully. */
  readonly problem: string | null;
  /** Set if the problem is a permission, which only the teacher can fix. */
  readonly forbidden?: ForbiddenFile | undefined;
}

/**
 * How often to try if the reader keeps getting killed. The submission itself may be exhausting the
 * machine.
 */
const maxTries = 3;

const noImports: ReadonlySet<string> = new Set();

/**
 * Reads an attempt and stores its TypeScript files in `trees/<hash>`. An attempt consists of one or
 * more parts (files, folders, archives or repositories). Each is read into a `FileCollector`, and
 * then any archives found inside are opened. Problems with the submission are reported in the
 * result, not thrown. Times without a zone are read in `timeZone`, or else in UTC.
 */
export function ingestAttempt(
  attempt: LocatedAttempt,
  trees: string,
  timeZone: string | null = null,
  history?: CommitHistory,
): Promise<AttemptContents> {
  const read = async (
    triesLeft: number,
    imported = noImports,
    projectRoot?: string,
  ): Promise<AttemptContents> => {
    // Reading a folder never waits, so a large class would otherwise keep Ctrl+C from being handled.
    await setImmediate();
    mkdirSync(trees, { recursive: true });
    const archiveDir = removeAtExit(join(trees, `.new-${randomUUID()}`));
    const project = history?.collectsProject ? new ProjectLocator(projectRoot) : undefined;
    const files = new FileCollector(archiveDir, imported, history, project);
    try {
      const contentTimes = [
        await readParts(attempt, files, timeZone),
        await openArchives(files, timeZone),
      ];
      const root = project?.findUnnamedRoot([...files.contents.keys()], history!.catalog);
      if (root !== undefined) return await read(maxTries, imported, root);
      const overlooked = imported.size === 0 ? files.findOverlookedImports() : noImports;
      // Read it again, so that the readers also date those files.
      if (overlooked.size > 0) return await read(maxTries, overlooked, projectRoot);
      for (const [name, error] of files.inventory.dispensable) {
        if (mayBeImported(name, [...files.contents.values()])) throw error;
      }
      const time = getAttemptTime(attempt, contentTimes);
      respellImportedFiles(files);
      const stored = storeTree(files.contents, trees);
      return { ...files.inventory, ...stored, imported, time, problem: null };
    } catch (error) {
      if (error instanceof IntakeInterrupted && triesLeft > 1)
        return read(triesLeft - 1, imported, projectRoot);
      const failure = describeFailure(error, attempt);
      const time = getAttemptTime(attempt, []);
      const nothing = createContents('', new Map());
      return { ...nothing, ...files.inventory, imported, time, ...failure };
    } finally {
      removeTempFolder(archiveDir);
    }
  };
  return read(maxTries);
}

/** Rethrows an error that isn't about the attempt's own files, such as one about `trees`. */
function describeFailure(
  error: unknown,
  { parts }: LocatedAttempt,
): Pick<AttemptContents, 'problem' | 'forbidden'> {
  if (error instanceof IntakeProblem) return { problem: error.message };
  if (!isForbidden(error)) throw error;
  const part = parts.find(({ entry }) => isInside(error.path, entry.path));
  if (!part) throw error;
  const problem = `permission was denied for ${JSON.stringify(basename(error.path))}`;
  return {
    problem: escapeControlChars(problem),
    forbidden: toForbiddenFile(error.path, part.entry.path),
  };
}

/** Reads each part of an attempt. A damaged part doesn't affect the others. */
async function readParts(
  { parts }: LocatedAttempt,
  files: FileCollector,
  timeZone: string | null,
): Promise<SourcedTime | null> {
  const times: (SourcedTime | null)[] = [];
  for (const part of parts) {
    const { name, kind } = part.entry;
    const isTopLevel = parts.length === 1 || kind === 'typescript';
    try {
      const sink = isTopLevel ? files : files.withPrefix(part.file || name);
      const count = files.count;
      times.push(await readPart(part, sink, timeZone));
      // Platforms create an empty folder or clone for students who submit nothing.
      if (kind !== 'folder' && kind !== 'clone') requireFiles(files, count);
    } catch (error) {
      if (parts.length === 1) throw error;
      assertUnreadable(error);
      if (kind === 'unknown') files.inventory.ungradable.push(name);
      else files.skip(part.file || name, error.message);
    }
  }
  return chooseTime(times);
}

/**
 * Recursively opens the archives inside a submission. If an archive is the only content, it's
 * treated as the submission itself.
 */
async function openArchives(
  files: FileCollector,
  timeZone: string | null,
  depth = 1,
): Promise<SourcedTime | null> {
  const archives = files.takeArchives();
  const isTopLevel =
    archives.length === 1 && files.contents.size === 0 && files.inventory.skippedFiles.length === 0;
  const times: (SourcedTime | null)[] = [];
  for (const { name, path } of archives) {
    try {
      if (depth > intakeLimits.archiveDepth)
        throw new IntakeProblem(
          `it's nested inside more than ${intakeLimits.archiveDepth} other archives`,
        );
      const sink = isTopLevel ? files : files.withPrefix(name);
      if (isTopLevel) files.inventory.archivePrefix += `${name}/`;
      const count = files.count;
      times.push(await readArchive(path, getFileKind(name), sink, timeZone));
      requireFiles(files, count);
    } catch (error) {
      if (isTopLevel) throw error;
      assertUnreadable(error);
      files.skip(name, error.message);
    }
  }
  if (archives.length > 0) times.push(await openArchives(files, timeZone, depth + 1));
  return chooseTime(times);
}

/** Throws IntakeProblem if no files were found since the collector was at `count`. */
function requireFiles(files: FileCollector, count: number): void {
  if (files.count === count) throw new IntakeProblem('it contains no files');
}

/**
 * Picks the attempt's time: the platform's (even if that is "unknown"), then times from the
 * content, then the entries' modification times.
 */
function getAttemptTime(
  { submittedMs, parts }: LocatedAttempt,
  contentTimes: readonly (SourcedTime | null)[],
): SourcedTime | null {
  if (submittedMs === null) return null;
  if (submittedMs !== undefined) return { ms: submittedMs, source: 'platform' };
  const entryTimes = parts.map(
    ({ entry }): SourcedTime => ({ ms: entry.modifiedMs, source: 'files' }),
  );
  return chooseTime(contentTimes) ?? chooseTime(entryTimes);
}

/** Stores the files of solutions, by path, as a tree. The limits of a submission apply. */
export function storeFiles(
  contents: ReadonlyMap<string, Buffer>,
  trees: string,
): Pick<AttemptContents, 'tree' | 'files'> {
  const project = contents.keys().some(isProjectEntry) ? new ProjectLocator() : undefined;
  const files = new FileCollector('', new Set(contents.keys()), undefined, project);
  for (const [path, content] of contents) {
    if (files.offer(path, content.length)) files.add(path, content);
  }
  return storeTree(files.contents, trees);
}

/** Returns the contents of an attempt that only consists of files which are already stored. */
export function createContents(tree: string, files: ReadonlyMap<string, string>): AttemptContents {
  return { ...new Inventory(), tree, files, imported: noImports, time: null, problem: null };
}
