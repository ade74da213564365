import { parseLateMark } from '../assignment/vocabulary.ts';
import { kindOfFile } from '../intake/entry.ts';
import type { FoundWork } from '../intake/find-work/find-work.ts';
import { chooseTime, type HandInTime } from '../intake/hand-in-time.ts';
import type { TakenIn } from '../intake/take-in.ts';
import type { LoadedAttempt } from './class-submissions.ts';
import { isNamedAfter } from './find-exercise-files.ts';
import { compareUploads, copyMs, readVersion } from './upload-order.ts';

/** Finds the exercises' files among some paths of a submission. */
export type FindWork = (paths: readonly string[]) => FoundWork;

/** Where people keep what they have given up. */
const discarded = /(?<!\p{L})(?:old|alt|backups?|bak|orig|original|drafts?)(?!\p{L})/iu;

/**
 * Makes an attempt of each upload that lies in one entry, the oldest first: archives, folders such as `Version 2`, and files beside
 * them. Archives that hold different exercises stay one attempt. `exercises` are those that count.
 */
export function splitUploads(
  attempt: LoadedAttempt,
  exercises: readonly string[],
  find: FindWork,
): LoadedAttempt[] {
  const { contents } = attempt;
  if (contents.problem !== null) return [attempt];
  const places = new Set([...contents.files.keys(), ...contents.leftOut].map(placeOf));
  const select = (place: string) =>
    selectFiles(attempt, place, (path) => placeOf(path) === place, find);
  const uploads = (places.size > 1 ? [...places].map(select) : []).filter((upload) =>
    mayHoldWork(upload, exercises),
  );
  const several = areSeparate(uploads, exercises)
    ? withRest(attempt, uploads.sort(compareUploads), find)
    : [attempt];
  return withoutStubs(several.flatMap((upload) => splitRivals(upload, exercises, find)));
}

/** What lies in no upload, such as a document, goes with the oldest: it can be an exercise that none of them has. */
function withRest(
  whole: LoadedAttempt,
  [oldest, ...later]: readonly LoadedAttempt[],
  find: FindWork,
): LoadedAttempt[] {
  const isOwn = (path: string) => later.every(({ upload }) => upload !== placeOf(path));
  const { contents, matches } = selectFiles(whole, oldest!.upload, isOwn, find);
  return [{ ...oldest!, contents, matches }, ...later];
}

/** The innermost archive or folder of an upload in which a path lies; empty where there is none. */
function placeOf(path: string): string {
  const parts = path.split('/');
  const isUpload = (part: string, index: number) =>
    isArchive(part) ||
    (index < parts.length - 1 &&
      (/^\d[\d\s_:.TZ-]*$/.test(part) ||
        readVersion(part) !== null ||
        parseLateMark(part) !== undefined));
  return parts.slice(0, parts.findLastIndex(isUpload) + 1).join('/');
}

/** Also what iCloud leaves of one. */
function isArchive(name: string): boolean {
  return !['unknown', 'typescript'].includes(kindOfFile(name.replace(/\.icloud$/, '')));
}

/** Some files of an attempt as an attempt of their own. */
function selectFiles(
  attempt: LoadedAttempt,
  upload: string,
  isOwn: (path: string) => boolean,
  find: FindWork,
): LoadedAttempt {
  const whole = attempt.contents;
  const leftOut = whole.leftOut.filter(isOwn);
  const isOthers = (remark: string) =>
    whole.leftOut.some((name) => !isOwn(name) && remark.startsWith(JSON.stringify(name)));
  const contents: TakenIn = {
    ...whole,
    files: new Map([...whole.files].filter(([path]) => isOwn(path))),
    times: new Map([...whole.times].filter(([path]) => isOwn(path))),
    leftOut,
    remarks: whole.remarks.filter((remark) => !isOthers(remark)),
    others: whole.others.filter(isOwn),
    notes: whole.notes.filter(isOwn),
  };
  const made = chooseTime([...contents.times.values()]);
  const matches = find([...contents.files.keys()]);
  const isPacked = upload.split('/').some(isArchive);
  return {
    ...attempt,
    upload,
    contents,
    matches,
    time: timeOf(attempt, contents),
    // A school's system gives its own time to all that it packs again, but not to what lies in an archive.
    orderingTime: made && { ms: made.ms, source: isPacked ? made.source : 'files' },
  };
}

/** What a platform or a commit tells holds for all files. */
function timeOf({ time }: LoadedAttempt, { files, times }: TakenIn): HandInTime | null {
  if (time?.source !== 'archive' && time?.source !== 'files') return time;
  const own = chooseTime([...files.keys()].map((path) => times.get(path) ?? null)) ?? time;
  return own.source === time.source && own.ms > time.ms ? time : own;
}

function listHeld({ matches }: LoadedAttempt, exercises: readonly string[]): string[] {
  return exercises.filter((id) =>
    [matches.files, matches.unclear, matches.unfit].some((by) => by.has(id)),
  );
}

function mayHoldWork(attempt: LoadedAttempt, exercises: readonly string[]): boolean {
  const { upload, contents, matches } = attempt;
  const isUnread = contents.leftOut.length + matches.others.length > 0;
  const isNamed = contents.leftOut.some((name) => exercises.some((id) => isCopyOf(name, id)));
  return listHeld(attempt, exercises).length > 0 || isNamed || (upload !== '' && isUnread);
}

/** Whether one upload can replace another, or came at another time. What cannot be read can hold any exercise. */
function areSeparate(uploads: readonly LoadedAttempt[], exercises: readonly string[]): boolean {
  if (uploads.length < 2) return false;
  const held = uploads.flatMap((upload) => listHeld(upload, exercises));
  return (
    new Set(held).size < held.length ||
    new Set(uploads.map(({ upload }) => `${readVersion(upload)} ${parseLateMark(upload)}`)).size >
      1 ||
    (held.length === exercises.length &&
      uploads.some((one) => listHeld(one, exercises).length === 0))
  );
}

/** A second file for an exercise can be its correction, although it lies in a less likely place. */
function splitRivals(
  attempt: LoadedAttempt,
  exercises: readonly string[],
  find: FindWork,
): LoadedAttempt[] {
  const { matches, contents } = attempt;
  const rivals = exercises.flatMap((id) => {
    const file = matches.files.get(id);
    if (file === undefined) return [];
    const others = [
      ...(matches.passedOver.get(id) ?? []),
      ...contents.leftOut.filter((name) => isCopyOf(name, id)),
    ];
    return others.filter((other) => !isOutdated(other, file, contents));
  });
  if (rivals.length === 0) return [attempt];
  // A file that was left out for its name has the same path as the one that was taken.
  const isRival = (path: string) =>
    rivals.includes(path) && ![...matches.files.values()].includes(path);
  const first = selectFiles(attempt, attempt.upload, (path) => !isRival(path), find);
  const rest = selectFiles(attempt, rivals[0]!, isRival, find);
  const leftOut = contents.leftOut.filter((name) => rivals.includes(name));
  return [
    { ...first, time: attempt.time, orderingTime: attempt.orderingTime },
    { ...rest, contents: { ...rest.contents, leftOut }, orderingTime: null },
  ];
}

/** Whether a file that was left out has the name of an exercise, and is no output of a compiler. */
function isCopyOf(name: string, exercise: string): boolean {
  return /\.(?:ts|txt)$/i.test(name) && isNamedAfter(name, exercise);
}

function isOutdated(other: string, file: string, { times }: TakenIn): boolean {
  if (discarded.test(other) && !discarded.test(file)) return true;
  const [own, taken] = [times.get(other), times.get(file)];
  return own !== undefined && taken !== undefined && own.ms < taken.ms - copyMs;
}

/** A workspace holds all stubs. Beside a file that was worked on, a stub takes nothing back. */
function withoutStubs(uploads: readonly LoadedAttempt[]): LoadedAttempt[] {
  const isWorkedOn = (id: string) =>
    uploads.some(({ matches }) => matches.files.has(id) && !matches.untouched.has(id));
  return uploads.map((upload) => {
    const { matches } = upload;
    const files = [...matches.files].filter(
      ([id]) => !(matches.untouched.has(id) && isWorkedOn(id)),
    );
    return { ...upload, matches: { ...matches, files: new Map(files) } };
  });
}
