import { randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { LocatedAttempt } from './attempt.ts';
import { getFileKind } from './entry.ts';
import { type BranchFile, FileCollector, type FileCommit } from './file-collector.ts';
import { chooseTime, type HandInTime } from './hand-in-time.ts';
import { intakeLimits } from './intake-limits.ts';
import { IntakeInterrupted, IntakeProblem } from './intake-problem.ts';
import { readArchive, readPart } from './reading/read-part.ts';
import type { SideFile } from './side-file.ts';

/** What one attempt holds, kept in a folder of ours that is named by its content. */
export interface TakenIn {
  /** Hash of all kept files; names the folder below `trees`. Empty when the attempt could not be read. */
  readonly tree: string;
  /** Kept files, sorted, relative to the tree, each with the hash of its bytes. */
  readonly files: ReadonlyMap<string, string>;
  /** Null: nothing tells when it came. */
  readonly time: HandInTime | null;
  /** When its files were changed, by path, as far as the source tells. */
  readonly times: ReadonlyMap<string, HandInTime>;
  /** When its files were committed, by path, for those that are in a git repository. */
  readonly commits: ReadonlyMap<string, FileCommit>;
  /** What stands before each path where all files came in one archive: `Version 1/hand-in.zip/`. */
  readonly wrapper: string;
  /** Names of TypeScript files and archives that were left out, and a line on each thing that was. */
  readonly leftOut: readonly string[];
  readonly remarks: readonly string[];
  /** Names of files that nobody grades, such as an essay. */
  readonly others: readonly string[];
  /** Names of notes, and of a workspace's usual files. */
  readonly notes: readonly string[];
  /** The files that are not graded and not known to be harmless. */
  readonly sides: readonly SideFile[];
  readonly elsewhere: readonly BranchFile[];
  /** Whose it says that it is. */
  readonly signatures: ReadonlySet<string>;
  /** Why nothing of it can be graded; null when it was read. */
  readonly problem: string | null;
}

/** So often an entry is read while somebody ends what reads it: it may be what it holds that uses up the machine. */
const tries = 3;

/**
 * Reads what was handed in and keeps its TypeScript below `trees/<hash>`; what is broken is told in the answer, not thrown. Times
 * without a zone are read in `timeZone`, or in this computer's own.
 */
export async function takeIn(
  attempt: LocatedAttempt,
  trees: string,
  timeZone: string | null = null,
): Promise<TakenIn> {
  // Most of a class was taken in before, and to read it costs less than to write it.
  const seen = await readAttempt(attempt, { trees, timeZone, keeps: false });
  if (seen.problem !== null || existsSync(join(trees, seen.tree))) return seen;
  return readAttempt(attempt, { trees, timeZone, keeps: true });
}

async function readAttempt(
  attempt: LocatedAttempt,
  how: { readonly trees: string; readonly timeZone: string | null; readonly keeps: boolean },
  triesLeft = tries,
): Promise<TakenIn> {
  const { trees, timeZone, keeps } = how;
  const dir = join(trees, `.new-${randomUUID()}`);
  mkdirSync(trees, { recursive: true });
  if (keeps) mkdirSync(dir, { mode: 0o700 });
  const files = new FileCollector(keeps ? dir : null, `${dir}-archives`);
  try {
    const told = [await readParts(attempt, files, timeZone), await openArchives(files, timeZone)];
    if (keeps) keepTree(dir, join(trees, files.treeHash));
    return { ...describeFiles(files), time: timeOf(attempt, told), problem: null };
  } catch (error) {
    if (error instanceof IntakeInterrupted && triesLeft > 1)
      return readAttempt(attempt, how, triesLeft - 1);
    if (!(error instanceof IntakeProblem)) throw error;
    const { message: problem } = error;
    return { tree: '', files: new Map(), ...namesIn(files), time: timeOf(attempt, []), problem };
  } finally {
    for (const folder of [dir, `${dir}-archives`]) rmSync(folder, { recursive: true, force: true });
  }
}

/** One part that cannot be read does not spoil the others. */
async function readParts(
  { parts }: LocatedAttempt,
  files: FileCollector,
  timeZone: string | null,
): Promise<HandInTime | null> {
  const times: (HandInTime | null)[] = [];
  for (const part of parts) {
    const { name, kind } = part.entry;
    const isWhole = parts.length === 1 || kind === 'typescript';
    try {
      const sink = isWhole ? files : files.withPrefix(part.file || name);
      const count = files.count;
      times.push(await readPart(part, sink, timeZone));
      // An empty folder or clone is what platforms make for those who hand in nothing.
      if (kind !== 'folder' && kind !== 'clone') requireFiles(files, count);
    } catch (error) {
      if (parts.length === 1 || isInterrupted(error)) throw error;
      if (kind === 'unknown') files.others.push(name);
      else files.skip(part.file || name, (error as Error).message);
    }
  }
  return chooseTime(times);
}

/** Opens the archives that lay in the submission, and those in them. Alone, an archive is the submission. */
async function openArchives(
  files: FileCollector,
  timeZone: string | null,
  depth = 1,
): Promise<HandInTime | null> {
  const archives = files.takeArchives();
  const isWhole = archives.length === 1 && files.paths.length === 0 && files.leftOut.length === 0;
  const times: (HandInTime | null)[] = [];
  for (const { name, path } of archives) {
    try {
      if (depth > intakeLimits.archiveDepth)
        throw new IntakeProblem(
          `it's nested inside more than ${intakeLimits.archiveDepth} other archives`,
        );
      const sink = isWhole ? files : files.withPrefix(name);
      if (isWhole) files.wrapper += `${name}/`;
      const count = files.count;
      times.push(await readArchive(path, getFileKind(name), sink, timeZone));
      requireFiles(files, count);
    } catch (error) {
      if (isWhole || isInterrupted(error)) throw error;
      files.skip(name, (error as Error).message);
    }
  }
  if (archives.length > 0) times.push(await openArchives(files, timeZone, depth + 1));
  return chooseTime(times);
}

/** Throws IntakeProblem when nothing came to `count`. */
function requireFiles(files: FileCollector, count: number): void {
  if (files.count === count) throw new IntakeProblem('it contains no files');
}

/** Whatever is no IntakeProblem is a fault of ours. */
function isInterrupted(error: unknown): boolean {
  return error instanceof IntakeInterrupted || !(error instanceof IntakeProblem);
}

/** The platform's word counts, also that it tells nothing; then what the entries hold, then their age. */
function timeOf(
  { submittedMs, parts }: LocatedAttempt,
  told: readonly (HandInTime | null)[],
): HandInTime | null {
  if (submittedMs === null) return null;
  if (submittedMs !== undefined) return { ms: submittedMs, source: 'platform' };
  const age = parts.map(({ entry }): HandInTime => ({ ms: entry.modifiedMs, source: 'files' }));
  return chooseTime(told) ?? chooseTime(age);
}

function keepTree(dir: string, target: string): void {
  try {
    renameSync(dir, target);
  } catch (error) {
    // Equal files were taken in before.
    if (!['ENOTEMPTY', 'EEXIST'].includes((error as NodeJS.ErrnoException).code ?? '')) throw error;
  }
}

function describeFiles(files: FileCollector): Omit<TakenIn, 'time' | 'problem'> {
  const { paths, treeHash } = files;
  const hashes = new Map(paths.map((path) => [path, files.getHash(path)]));
  return { tree: treeHash, files: hashes, ...namesIn(files) };
}

/** What is told of files besides their content. */
function namesIn(files: FileCollector) {
  const { leftOut, remarks, others, notes, sides, elsewhere, wrapper, signatures } = files;
  const names = { leftOut, remarks, others, notes, sides, elsewhere, wrapper, signatures };
  return { ...names, times: files.times, commits: files.commits };
}
