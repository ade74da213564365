// Work can disappear from a workspace that still exists: `rm -rf *` spares `.course/`, and a new
// clone or an old backup has stubs and early drafts in the place of later work.
import { existsSync } from 'node:fs';
import { readSources } from '../../grader/index.ts';
import { plural } from '../../text/messages.ts';
import { isStarted } from '../saved-stub.ts';
import { learnerFile, quotePath, type Workspace } from '../workspace.ts';
import { type FileContent, type Files, toSources } from './file-content.ts';
import { rankScore } from './format-version.ts';
import { hashFiles } from './log.ts';
import { type Replacement, readLearnerFiles, selectChanges } from './replace-files.ts';
import {
  type ExerciseRef,
  getCurrentId,
  listVersions,
  readVersion,
  type Version,
} from './versions.ts';

interface History {
  readonly exercise: ExerciseRef;
  /** The most recently seen comes first. */
  readonly versions: readonly Version[];
}

/**
 * Plans bringing back the work that's missing from the workspace. It never proposes to replace a
 * file with an older one. If exercises share a file, the one that was seen last provides it.
 */
export function planRestore(
  workspace: Workspace,
  exercises: readonly ExerciseRef[],
): Replacement[] {
  const histories = exercises
    .map((exercise) => ({ exercise, versions: listVersions(workspace, exercise) }))
    .filter(({ versions }) => versions.length > 0)
    .sort((a, b) => b.versions[0]!.seenAt - a.versions[0]!.seenAt);
  const allVersions = histories.flatMap(({ versions }) => versions);
  const planned = new Set<string>();
  return histories.flatMap((history): Replacement[] => {
    const { exercise } = history;
    const { sources, isBetter } = findLostWork(workspace, history);
    const changes = [...selectChanges(workspace, sources)].filter(
      ([file, content]) =>
        !planned.has(file) &&
        (file === exercise.file || isOutdated(workspace, allVersions, file, content)),
    );
    const files = new Map(changes);
    for (const file of files.keys()) planned.add(file);
    const expected = isBetter ? [...files.keys()] : [];
    return files.size > 0 ? [{ exercise, files, reason: 'restore', expected }] : [];
  });
}

/** Returns the exercise's best version if it beats the files. Ungraded files count as 0 points. */
export function findBetterVersion(
  workspace: Workspace,
  exercise: ExerciseRef,
): Version | undefined {
  const versions = listVersions(workspace, exercise);
  const currentId = getCurrentId(workspace, exercise);
  const currentRank = rankScore(versions.find(({ id }) => id === currentId)?.score);
  const bestRank = Math.max(...versions.map(({ score }) => rankScore(score)));
  return versions.find(({ score }) => bestRank > currentRank && rankScore(score) === bestRank);
}

/** Lists the exercises' files that have saved versions and no longer exist. */
export function listMissingFiles(
  workspace: Workspace,
  exercises: readonly ExerciseRef[],
): string[] {
  return exercises
    .filter((each) => isMissing(workspace, each.file) && listVersions(workspace, each).length > 0)
    .map(({ file }) => file);
}

/** Says how to get these files back from the directory `from`, or returns null if there are none. */
export function describeLostFiles(
  { dir }: Workspace,
  files: readonly string[],
  from: string,
): string | null {
  if (files.length === 0) return null;
  return plural(
    'Run `npx course init {dir} --restore` to get back your code in {file}.',
    'Run `npx course init {dir} --restore` to get back your code in {count} files.',
    files.length,
    { dir: quotePath(dir, from), file: files[0]! },
  );
}

/** Returns the files that an exercise should have, and whether they score higher than its own. */
function findLostWork(
  workspace: Workspace,
  history: History,
): { sources: Files; isBetter: boolean } {
  const { exercise, versions } = history;
  const currentId = getCurrentId(workspace, exercise);
  const current = versions.find(({ id }) => id === currentId);
  const candidates = isStarted(workspace, exercise)
    ? versions.filter((version) => current && supersedes(version, current))
    : versions;
  for (const version of candidates) {
    const sources = readVersion(workspace, exercise, version);
    if (sources) return { sources, isBetter: rankScore(version.score) > rankScore(current?.score) };
  }
  return { sources: findMissingImports(workspace, history), isBetter: false };
}

/** A version that the learner went back to on purpose counts as written at that time. */
function supersedes(version: Version, current: Version): boolean {
  const isLater = version.createdAt > (current.restoredAt ?? current.createdAt);
  return isLater && rankScore(version.score) >= rankScore(current.score);
}

function findMissingImports(workspace: Workspace, { exercise, versions }: History): Files {
  const missing = versions
    .filter(({ files }) => Object.keys(files).some((file) => isMissing(workspace, file)))
    .reverse()
    .flatMap((version) => [...(readVersion(workspace, exercise, version) ?? [])])
    .filter(([file]) => isMissing(workspace, file));
  const saved = new Map(missing);
  const needed = readSources(workspace.dir, exercise.file, toSources(saved));
  return new Map([...saved].filter(([file]) => needed.has(file)));
}

/** Returns whether a file is missing, or was written before `content` was. */
function isOutdated(
  workspace: Workspace,
  versions: readonly Version[],
  file: string,
  content: FileContent,
): boolean {
  const getCreatedAt = (sources: Files): number => {
    const hash = hashFiles(sources)[file];
    const matches = versions.filter(({ files }) => files[file] === hash);
    return Math.min(...matches.map(({ createdAt }) => createdAt));
  };
  const current = readLearnerFiles(workspace, [file]);
  return current.size === 0 || getCreatedAt(current) < getCreatedAt(new Map([[file, content]]));
}

function isMissing(workspace: Workspace, file: string): boolean {
  return !existsSync(learnerFile(workspace, { file }));
}
