import { isDeepStrictEqual } from 'node:util';
import {
  courseVersion,
  getSuiteHash,
  graderRevision,
  type ResultRecord,
  readSources,
} from '../../grader/index.ts';
import { UsageError } from '../../platform/index.ts';
import { t } from '../../text/messages.ts';
import { withStateLock } from '../disk/state-lock.ts';
import { syncMirror } from '../mirror/sync-mirror.ts';
import { isStub } from '../saved-stub.ts';
import { describeEarlierWorkspace, type Workspace } from '../workspace.ts';
import { type Files, toCode } from './file-content.ts';
import {
  appendVersion,
  type FileHashes,
  getNextTime,
  getVersionId,
  getVersionLabel,
  hashFiles,
  type Named,
  openVersionLog,
  type Score,
  type VersionEntry,
} from './log.ts';
import { ObjectStore } from './object-store.ts';
import { listPrunable } from './prune.ts';

/** The fields of an exercise that its versions need. */
export interface ExerciseRef {
  readonly id: string;
  readonly file: string;
  /** The exercise's public directory. Without it, only the workspace's own stubs are known. */
  readonly dir?: string;
}

/** An exercise's file and its imports as they once were. Times are in epoch ms. */
export interface Version {
  readonly id: string;
  readonly files: FileHashes;
  /** When the course first saw it. */
  readonly createdAt: number;
  /** When the course last saw it in the workspace. */
  readonly seenAt: number;
  readonly gradedAt: number | undefined;
  readonly passedAt: number | undefined;
  readonly restoredAt: number | undefined;
  /** The result of its latest grading. */
  readonly score: Score | undefined;
  readonly gradedBy: string | undefined;
}

/** Lists an exercise's versions, the most recently seen first. */
export function listVersions(workspace: Workspace, exercise: ExerciseRef): Version[] {
  const log = openVersionLog(workspace.dir, exercise.id);
  // Earlier releases backed up stubs too.
  const isWork = ({ score, files }: Version): boolean =>
    score !== undefined ||
    !isStub(workspace, exercise, toCode(log.readFiles(files)?.get(exercise.file)).toString());
  return [...Map.groupBy(log.read(), ({ files }) => getVersionId(files))]
    .map(([id, entries]) => toVersion(id, entries))
    .filter(isWork)
    .sort((a, b) => b.seenAt - a.seenAt);
}

/** Lists the versions that have ever passed, the latest first. */
export function listOncePassed(workspace: Workspace, exercise: ExerciseRef): Version[] {
  return sortByTime(listVersions(workspace, exercise), 'passedAt');
}

/** Returns whether a version's score comes from the course as it is now. */
export function isScoreCurrent(exercise: ExerciseRef, { gradedBy }: Version): boolean {
  return gradedBy === identifyGrader(exercise);
}

function identifyGrader({ id }: ExerciseRef): string {
  return `${courseVersion}+${graderRevision} ${getSuiteHash(id)}`;
}

/** Returns a version's files, or null if they're damaged in both the workspace and its mirror. */
export function readVersion(
  { dir }: Workspace,
  exercise: ExerciseRef,
  { files }: Version,
): Files | null {
  return openVersionLog(dir, exercise.id).readFiles(files);
}

/** Returns the id that the exercise's files have now, whether or not they've been saved. */
export function getCurrentId({ dir }: Workspace, exercise: ExerciseRef): string {
  return getVersionId(hashFiles(readSources(dir, exercise.file)));
}

/**
 * Finds a version by the start of its id, or the latest one that still passes. A number selects the
 * nth most recently graded one that differs from the files, and `graded` is 1. Skipping the current
 * one matters because an accidental overwrite is graded too.
 */
export function findVersion(
  workspace: Workspace,
  exercise: ExerciseRef,
  selector: string,
): Version | undefined {
  if (selector === 'passing')
    return listOncePassed(workspace, exercise).find(({ score }) => score?.passed);
  const versions = listVersions(workspace, exercise);
  if (selector !== 'graded' && !/^\d{1,3}$/.test(selector))
    return versions.find(({ id }) => id.startsWith(selector));
  const currentId = getCurrentId(workspace, exercise);
  const others = sortByTime(versions, 'gradedAt').filter(({ id }) => id !== currentId);
  return others[selector === 'graded' ? 0 : Number(selector) - 1];
}

/** Like `findVersion`, but also reads its files. Throws UsageError if either isn't possible. */
export function requireVersion(
  workspace: Workspace,
  exercise: ExerciseRef,
  selector: string,
): Version & { sources: Files } {
  // If an upgrade fails them all, the last one that passed is still the best place to start.
  const version =
    findVersion(workspace, exercise, selector) ??
    (selector === 'passing' ? listOncePassed(workspace, exercise)[0] : undefined);
  const sources = version && readVersion(workspace, exercise, version);
  if (sources) return { ...version, sources };
  const values = { file: exercise.file, version: selector };
  const advice = t(
    'Run `npx course reset {id} --list` to see the saved versions. If you use git, look there too.',
    { id: exercise.id },
  );
  throw new UsageError(
    version
      ? t('The version of {file} that matches --to {version} is damaged.', values)
      : t('No earlier version of {file} matches --to {version}.', values),
    [advice, ...describeEarlierWorkspace(workspace, process.cwd())].join('\n'),
  );
}

/** Saves an exercise's files as a version, and mirrors it. Throws UsageError for a disk error. */
export function saveVersion(
  { dir }: Workspace,
  exercise: ExerciseRef,
  sources: Files,
  {
    event,
    score,
    at,
    onSave,
  }: Pick<VersionEntry, 'event' | 'score' | 'onSave'> & { readonly at?: number },
): void {
  if (!sources.has(exercise.file)) return;
  const log = openVersionLog(dir, exercise.id);
  withStateLock(dir, () => {
    const entries = log.read();
    const last = entries.at(-1);
    const gradedBy = score && identifyGrader(exercise);
    const isRepeat =
      last?.event === event &&
      isDeepStrictEqual(
        [last.files, last.score, last.gradedBy],
        [hashFiles(sources), score, gradedBy],
      );
    // A repeat gets the same name, so it only repairs what's damaged.
    at ??= isRepeat ? last.at : getNextTime(entries);
    appendVersion(log, sources, { at, event, score, gradedBy, ...(onSave && { onSave }) });
    const { mirror, error } = syncMirror(dir, { logs: [log.name] });
    // The mirror is only pruned once it's merged, so an older copy never decides what it keeps.
    const prunable = listPrunable(log);
    log.store.remove(prunable);
    if (mirror !== undefined && !error) new ObjectStore(mirror, log.name).remove(prunable);
  });
}

/** Returns whether these files have been saved as passing or failing, as `score` says. */
export function isScoreSaved(
  { dir }: Workspace,
  exercise: ExerciseRef,
  sources: Files,
  score: Score,
): boolean {
  const label = getVersionLabel(hashFiles(sources), score);
  const { store } = openVersionLog(dir, exercise.id);
  return store.list().some((name) => name.startsWith(label) && store.read(name));
}

export function toScore({ status, points, maxPoints }: ResultRecord): Score {
  return { passed: status === 'passed', points, maxPoints };
}

function toVersion(id: string, entries: readonly Named<VersionEntry>[]): Version {
  const scored = entries.findLast(({ score }) => score);
  return {
    id,
    files: entries[0]!.files,
    createdAt: entries[0]!.at,
    seenAt: entries.at(-1)!.at,
    gradedAt: entries.findLast(({ event }) => event === 'graded')?.at,
    passedAt: entries.findLast(({ score }) => score?.passed)?.at,
    restoredAt: entries.findLast(({ event }) => event === 'restored')?.at,
    score: scored?.score,
    gradedBy: scored?.gradedBy,
  };
}

/** Returns the versions that have this time, the latest first. */
function sortByTime(versions: readonly Version[], time: 'gradedAt' | 'passedAt'): Version[] {
  return versions.filter((each) => each[time] !== undefined).sort((a, b) => b[time]! - a[time]!);
}
