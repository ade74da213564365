import { parseLateMark } from '../../inputs/assignment/vocabulary.ts';
import { getFileKind } from '../../uploads/unpacking/entry.ts';
import {
  type ExerciseMatches,
  hasStarted,
} from '../../uploads/unpacking/exercise-files/match-exercise-files.ts';
import type { AttemptContents } from '../../uploads/unpacking/ingest-attempt.ts';
import { chooseTime, type SourcedTime } from '../../uploads/unpacking/sourced-time.ts';
import type { UploadFiles } from './class-submissions.ts';
import { isNamedAfter } from './find-exercise-files.ts';
import { compareUploads, copyWindowMs, parseUploadVersion } from './upload-order.ts';

/** Matches a subset of a submission's paths to exercises. */
export type MatchFiles = (paths: readonly string[]) => ExerciseMatches;

/** Names that people use for discarded versions. */
const discardedPattern = /(?<!\p{L})(?:old|alt|backups?|bak|orig|original|drafts?)(?!\p{L})/iu;

/**
 * Splits an entry (a student's file or folder in the submissions directory) into attempts, which
 * are the versions that get graded separately, oldest first. `exercises` are the assignment's
 * exercise ids.
 *
 * Files are first grouped by upload: an archive, a folder such as `Version 2`, or the files next to
 * those. Uploads that only complement each other, such as one archive per exercise, stay in one
 * attempt. Then any second copy of an exercise's file is split off, and unchanged stubs that would
 * hide real work are dropped.
 */
export function splitUploads(
  attempt: UploadFiles,
  exercises: readonly string[],
  matchFiles: MatchFiles,
): UploadFiles[] {
  const { contents } = attempt;
  if (contents.problem !== null) return [attempt];
  const uploadPaths = new Set(
    [...contents.files.keys(), ...contents.skippedFiles].map(getUploadPath),
  );
  const select = (uploadPath: string) =>
    selectFiles(attempt, uploadPath, (path) => getUploadPath(path) === uploadPath, matchFiles);
  const uploads = (uploadPaths.size > 1 ? [...uploadPaths].map(select) : []).filter((upload) =>
    mayContainWork(upload, exercises),
  );
  const separated = areSeparate(uploads, exercises)
    ? attachRemainingFiles(attempt, uploads.sort(compareUploads), matchFiles)
    : [attempt];
  return dropRedundantStubs(
    separated.flatMap((upload) => splitDuplicates(upload, exercises, matchFiles)),
  );
}

/**
 * Adds the files that belong to no upload, such as a document, to the oldest one. They might be an
 * exercise that no upload has.
 */
function attachRemainingFiles(
  combined: UploadFiles,
  [oldest, ...later]: readonly UploadFiles[],
  matchFiles: MatchFiles,
): UploadFiles[] {
  const isSelected = (path: string) => later.every(({ upload }) => upload !== getUploadPath(path));
  const { contents, matches } = selectFiles(combined, oldest!.upload, isSelected, matchFiles);
  return [
    { ...oldest!, contents: { ...contents, time: oldest!.contents.time }, matches },
    ...later,
  ];
}

/**
 * Returns the innermost archive or upload folder that contains a path, or an empty string if there
 * is none.
 */
function getUploadPath(path: string): string {
  const parts = path.split('/');
  const isUpload = (part: string, index: number) =>
    isArchive(part) ||
    (index < parts.length - 1 &&
      (/^\d[\d\s_:.TZ-]*$/.test(part) ||
        parseUploadVersion(part) !== null ||
        parseLateMark(part) !== undefined));
  return parts.slice(0, parts.findLastIndex(isUpload) + 1).join('/');
}

/** Also matches an iCloud placeholder for an archive. */
function isArchive(name: string): boolean {
  return !['unknown', 'typescript'].includes(getFileKind(name.replace(/\.icloud$/, '')));
}

/**
 * Creates an attempt from a subset of another attempt's files. A helper goes with the file that
 * imports it, even if its folder has a name such as `v2`.
 */
function selectFiles(
  attempt: UploadFiles,
  upload: string,
  filter: (path: string) => boolean,
  matchFiles: MatchFiles,
): UploadFiles {
  const isSelected = (path: string) => filter(attempt.matches.helpers.get(path) ?? path);
  const original = attempt.contents;
  const skippedFiles = original.skippedFiles.filter(isSelected);
  const isAboutUnselected = (remark: string) =>
    original.skippedFiles.some(
      (name) => !isSelected(name) && remark.startsWith(JSON.stringify(name)),
    );
  const contents: AttemptContents = {
    ...original,
    files: new Map([...original.files].filter(([path]) => isSelected(path))),
    times: new Map([...original.times].filter(([path]) => isSelected(path))),
    skippedFiles,
    remarks: original.remarks.filter((remark) => !isAboutUnselected(remark)),
    ungradable: original.ungradable.filter(isSelected),
    notes: original.notes.filter(isSelected),
  };
  const newest = chooseTime([...contents.times.values()]);
  const matches = matchFiles([...contents.files.keys()]);
  const isPacked = upload.split('/').some(isArchive);
  return {
    ...attempt,
    upload,
    contents: { ...contents, time: getSubsetTime(contents) },
    matches,
    // A platform resets the times of the files that it repacks, but not of those inside an archive.
    orderingTime: newest && { ms: newest.ms, source: isPacked ? newest.source : 'files' },
  };
}

/** Returns the time for a subset of files. A platform or commit time applies to all of them. */
function getSubsetTime({ time, files, times }: AttemptContents): SourcedTime | null {
  if (time?.source !== 'archive' && time?.source !== 'files') return time;
  const subsetTime = chooseTime([...files.keys()].map((path) => times.get(path) ?? null)) ?? time;
  return subsetTime.source === time.source && subsetTime.ms > time.ms ? time : subsetTime;
}

function listContainedExercises({ matches }: UploadFiles, exercises: readonly string[]): string[] {
  return exercises.filter((id) =>
    [matches.files, matches.ambiguous, matches.invalid].some((map) => map.has(id)),
  );
}

function mayContainWork(attempt: UploadFiles, exercises: readonly string[]): boolean {
  const { upload, contents, matches } = attempt;
  const hasUnknownFiles = contents.skippedFiles.length + matches.unrecognized.length > 0;
  const isNamed = contents.skippedFiles.some((name) => exercises.some((id) => isCopyOf(name, id)));
  return (
    listContainedExercises(attempt, exercises).length > 0 ||
    isNamed ||
    (upload !== '' && hasUnknownFiles)
  );
}

/**
 * Returns whether the uploads could replace each other or arrived at different times. An unreadable
 * upload could contain any exercise.
 */
function areSeparate(uploads: readonly UploadFiles[], exercises: readonly string[]): boolean {
  if (uploads.length < 2) return false;
  const contained = uploads.flatMap((upload) => listContainedExercises(upload, exercises));
  return (
    new Set(contained).size < contained.length ||
    new Set(uploads.map(({ upload }) => `${parseUploadVersion(upload)} ${parseLateMark(upload)}`))
      .size > 1 ||
    (contained.length === exercises.length &&
      uploads.some((upload) => listContainedExercises(upload, exercises).length === 0))
  );
}

/**
 * Splits off duplicate files for an exercise as a second attempt. A duplicate might be a
 * correction, even in a less likely location.
 */
function splitDuplicates(
  attempt: UploadFiles,
  exercises: readonly string[],
  matchFiles: MatchFiles,
): UploadFiles[] {
  const { matches, contents } = attempt;
  const duplicates = exercises.flatMap((id) => {
    const file = matches.files.get(id);
    if (file === undefined) return [];
    const others = [
      ...(matches.duplicates.get(id) ?? []),
      ...contents.skippedFiles.filter((name) => isCopyOf(name, id)),
    ];
    return others.filter((other) => !isOutdated(other, file, contents));
  });
  if (duplicates.length === 0) return [attempt];
  // A file that was skipped for a name clash has the same path as the one that was kept.
  const isDuplicate = (path: string) =>
    duplicates.includes(path) && ![...matches.files.values()].includes(path);
  const first = selectFiles(attempt, attempt.upload, (path) => !isDuplicate(path), matchFiles);
  const rest = selectFiles(attempt, duplicates[0]!, isDuplicate, matchFiles);
  const skippedFiles = contents.skippedFiles.filter((name) => duplicates.includes(name));
  return [
    {
      ...first,
      contents: { ...first.contents, time: contents.time },
      orderingTime: attempt.orderingTime,
    },
    { ...rest, contents: { ...rest.contents, skippedFiles }, orderingTime: null },
  ];
}

/** Returns whether a skipped file is named after an exercise and isn't compiler output. */
function isCopyOf(name: string, exercise: string): boolean {
  return /\.(?:ts|txt)$/i.test(name) && isNamedAfter(name, exercise);
}

function isOutdated(other: string, file: string, { times }: AttemptContents): boolean {
  if (discardedPattern.test(other) && !discardedPattern.test(file)) return true;
  const otherTime = times.get(other);
  const chosenTime = times.get(file);
  return (
    otherTime !== undefined &&
    chosenTime !== undefined &&
    otherTime.ms < chosenTime.ms - copyWindowMs
  );
}

/**
 * Drops an unchanged stub if another upload has real work for that exercise, or can't be read. Every
 * workspace has all the stubs, so a stub says no more than a missing file.
 */
export function dropRedundantStubs<Upload extends UploadFiles>(
  uploads: readonly Upload[],
): Upload[] {
  const isWorkedOn = (id: string) =>
    uploads.some(
      ({ contents, matches }) =>
        hasStarted(matches, id) || matches.ambiguous.has(id) || contents.problem !== null,
    );
  return uploads.map((upload) => {
    const { matches } = upload;
    const files = [...matches.files].filter(
      ([id]) => !(matches.untouched.has(id) && isWorkedOn(id)),
    );
    return { ...upload, matches: { ...matches, files: new Map(files) } };
  });
}
