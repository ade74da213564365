import { randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { LocatedAttempt } from './attempt.ts';
import type { CommitHistory } from './commit-history.ts';
import { getFileKind } from './entry.ts';
import { type Branch, FileCollector, type FileCommit } from './file-collector.ts';
import type { GoalReport } from './goal-report.ts';
import { intakeLimits } from './intake-limits.ts';
import { assertUnreadable, IntakeInterrupted, IntakeProblem } from './intake-problem.ts';
import { readArchive } from './readers/read-archive.ts';
import { readPart } from './readers/read-part.ts';
import type { SideFile } from './side-file.ts';
import { chooseTime, type SourcedTime } from './sourced-time.ts';

/**
 * The contents of one attempt, which is one upload of a student's work. Its TypeScript files are
 * stored in a directory named after their hash, called a tree.
 */
export interface AttemptContents {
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
  /** File modification times by path, where available. */
  readonly times: ReadonlyMap<string, SourcedTime>;
  /** Commit times by path, for the files that are in a git repository. */
  readonly commits: ReadonlyMap<string, FileCommit>;
  /** The implied path prefix if all files came in one archive: `Version 1/hand-in.zip/`. */
  readonly archivePrefix: string;
  /**
   * The names of skipped TypeScript files and archives. `remarks` has a message for everything that
   * was skipped.
   */
  readonly skippedFiles: readonly string[];
  readonly remarks: readonly string[];
  /** The names of files that can't be graded, such as an essay. */
  readonly ungradable: readonly string[];
  /** The names of notes and standard workspace files. */
  readonly notes: readonly string[];
  /** The ungraded files that might still affect a grade. */
  readonly sideFiles: readonly SideFile[];
  readonly branches: readonly Branch[];
  /** The author names in its hand-in.txt files. */
  readonly signatures: ReadonlySet<string>;
  /** When each hand-in.txt was written, in epoch ms, by path. */
  readonly handIns: ReadonlyMap<string, number>;
  readonly goalReports: readonly GoalReport[];
  readonly scoresByFolder: FileCollector['scoresByFolder'];
  /** Why none of it can be graded, or null if it was read successfully. */
  readonly problem: string | null;
}

/**
 * How often to try if the reader keeps getting killed. The submission itself may be exhausting the
 * machine.
 */
const maxTries = 3;

/**
 * Reads an attempt and stores its TypeScript files in `trees/<hash>`. An attempt consists of one or
 * more parts (files, folders, archives or repositories). Each is read into a `FileCollector`, and
 * then any archives found inside are opened. Problems with the submission are reported in the
 * result, not thrown. Times without a zone are read in `timeZone`, or else in UTC.
 */
export async function ingestAttempt(
  attempt: LocatedAttempt,
  trees: string,
  timeZone: string | null = null,
  history?: CommitHistory,
): Promise<AttemptContents> {
  // Do a read-only pass first. Most submissions are already stored, and reading is cheaper than
  // writing.
  const dryRun = await readAttempt(attempt, { trees, timeZone, history, writeFiles: false });
  if (dryRun.problem !== null || existsSync(join(trees, dryRun.tree))) return dryRun;
  return readAttempt(attempt, { trees, timeZone, writeFiles: true, imported: dryRun.imported });
}

async function readAttempt(
  attempt: LocatedAttempt,
  options: {
    readonly trees: string;
    readonly timeZone: string | null;
    readonly writeFiles: boolean;
    readonly history?: CommitHistory | undefined;
    readonly imported?: ReadonlySet<string>;
  },
  triesLeft = maxTries,
): Promise<AttemptContents> {
  const { trees, timeZone, writeFiles } = options;
  const dir = join(trees, `.new-${randomUUID()}`);
  mkdirSync(trees, { recursive: true });
  if (writeFiles) mkdirSync(dir, { mode: 0o700 });
  const files = new FileCollector(
    writeFiles ? dir : null,
    `${dir}-archives`,
    options.imported,
    options.history,
  );
  try {
    const contentTimes = [
      await readParts(attempt, files, timeZone),
      await openArchives(files, timeZone),
    ];
    const imported = options.imported ? null : files.findOverlookedImports();
    // Read it again, so that the readers also date those files.
    if (imported?.size) return await readAttempt(attempt, { ...options, imported });
    if (writeFiles) storeTree(dir, join(trees, files.treeHash));
    return { ...toContents(files), time: getAttemptTime(attempt, contentTimes), problem: null };
  } catch (error) {
    if (error instanceof IntakeInterrupted && triesLeft > 1)
      return readAttempt(attempt, options, triesLeft - 1);
    if (!(error instanceof IntakeProblem)) throw error;
    const { message: problem } = error;
    return {
      tree: '',
      files: new Map(),
      ...getMetadata(files),
      time: getAttemptTime(attempt, []),
      problem,
    };
  } finally {
    for (const folder of [dir, `${dir}-archives`]) rmSync(folder, { recursive: true, force: true });
  }
}

/** Reads each part of an attempt. An unreadable part doesn't affect the others. */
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
      if (kind === 'unknown') files.ungradable.push(name);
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
    archives.length === 1 && files.paths.length === 0 && files.skippedFiles.length === 0;
  const times: (SourcedTime | null)[] = [];
  for (const { name, path } of archives) {
    try {
      if (depth > intakeLimits.archiveDepth)
        throw new IntakeProblem(
          `it's nested inside more than ${intakeLimits.archiveDepth} other archives`,
        );
      const sink = isTopLevel ? files : files.withPrefix(name);
      if (isTopLevel) files.archivePrefix += `${name}/`;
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

/** Stores TypeScript files, by path, as a tree. The limits of a submission apply. */
export function storeFiles(
  contents: ReadonlyMap<string, Buffer>,
  trees: string,
): Pick<AttemptContents, 'tree' | 'files'> {
  const dir = join(trees, `.new-${randomUUID()}`);
  mkdirSync(dir, { mode: 0o700 });
  try {
    const files = new FileCollector(dir, '', new Set(contents.keys()));
    for (const [path, content] of contents)
      if (files.offer(path, content.length)) files.add(path, content);
    storeTree(dir, join(trees, files.treeHash));
    return toContents(files);
  } finally {
    rmSync(dir, { recursive: true, force: true });
  }
}

function storeTree(dir: string, target: string): void {
  try {
    renameSync(dir, target);
  } catch (error) {
    // Identical files are already stored.
    if (!['ENOTEMPTY', 'EEXIST'].includes((error as NodeJS.ErrnoException).code ?? '')) throw error;
  }
}

/** Returns the contents of an attempt that only consists of files which are already stored. */
export function createContents(tree: string, files: ReadonlyMap<string, string>): AttemptContents {
  return { ...getMetadata(new FileCollector(null, '')), tree, files, time: null, problem: null };
}

function toContents(files: FileCollector): Omit<AttemptContents, 'time' | 'problem'> {
  const { paths, treeHash } = files;
  const hashes = new Map(paths.map((path) => [path, files.getHash(path)]));
  return { tree: treeHash, files: hashes, ...getMetadata(files) };
}

/** Returns everything that the collector knows apart from the file contents. */
function getMetadata(files: FileCollector) {
  return {
    skippedFiles: files.skippedFiles,
    remarks: files.remarks,
    ungradable: files.ungradable,
    notes: files.notes,
    sideFiles: files.sideFiles,
    branches: files.branches,
    archivePrefix: files.archivePrefix,
    signatures: files.signatures,
    times: files.times,
    commits: files.commits,
    handIns: files.handIns,
    goalReports: files.goalReports,
    scoresByFolder: files.scoresByFolder,
    imported: files.imported,
  };
}
