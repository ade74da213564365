import { readLateMark } from '../assignment/vocabulary.ts';
import { kindOfFile } from '../intake/entry.ts';
import type { FoundWork } from '../intake/find-work/find-work.ts';
import { chooseTime, type HandInTime } from '../intake/hand-in-time.ts';
import type { TakenIn } from '../intake/take-in.ts';
import type { ReadAttempt } from './arrival.ts';
import { isNamedFor } from './find-file.ts';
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
  attempt: ReadAttempt,
  exercises: readonly string[],
  find: FindWork,
): ReadAttempt[] {
  const { work } = attempt;
  if (work.problem !== null) return [attempt];
  const places = new Set([...work.files.keys(), ...work.leftOut].map(placeOf));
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
  whole: ReadAttempt,
  [oldest, ...later]: readonly ReadAttempt[],
  find: FindWork,
): ReadAttempt[] {
  const isOwn = (path: string) => later.every(({ upload }) => upload !== placeOf(path));
  const { work, found } = selectFiles(whole, oldest!.upload, isOwn, find);
  return [{ ...oldest!, work, found }, ...later];
}

/** The innermost archive or folder of an upload in which a path lies; empty where there is none. */
function placeOf(path: string): string {
  const parts = path.split('/');
  const isUpload = (part: string, index: number) =>
    isArchive(part) ||
    (index < parts.length - 1 &&
      (/^\d[\d\s_:.TZ-]*$/.test(part) ||
        readVersion(part) !== null ||
        readLateMark(part) !== undefined));
  return parts.slice(0, parts.findLastIndex(isUpload) + 1).join('/');
}

/** Also what iCloud leaves of one. */
function isArchive(name: string): boolean {
  return !['unknown', 'typescript'].includes(kindOfFile(name.replace(/\.icloud$/, '')));
}

/** Some files of an attempt as an attempt of their own. */
function selectFiles(
  attempt: ReadAttempt,
  upload: string,
  isOwn: (path: string) => boolean,
  find: FindWork,
): ReadAttempt {
  const whole = attempt.work;
  const leftOut = whole.leftOut.filter(isOwn);
  const isOthers = (remark: string) =>
    whole.leftOut.some((name) => !isOwn(name) && remark.startsWith(JSON.stringify(name)));
  const work: TakenIn = {
    ...whole,
    files: new Map([...whole.files].filter(([path]) => isOwn(path))),
    times: new Map([...whole.times].filter(([path]) => isOwn(path))),
    leftOut,
    remarks: whole.remarks.filter((remark) => !isOthers(remark)),
    others: whole.others.filter(isOwn),
    notes: whole.notes.filter(isOwn),
  };
  const made = chooseTime([...work.times.values()]);
  const found = find([...work.files.keys()]);
  const isPacked = upload.split('/').some(isArchive);
  return {
    ...attempt,
    upload,
    work,
    found,
    time: timeOf(attempt, work),
    // A school's system gives its own time to all that it packs again, but not to what lies in an archive.
    made: made && { ms: made.ms, source: isPacked ? made.source : 'files' },
  };
}

/** What a platform or a commit tells holds for all files. */
function timeOf({ time }: ReadAttempt, { files, times }: TakenIn): HandInTime | null {
  if (time?.source !== 'archive' && time?.source !== 'files') return time;
  const own = chooseTime([...files.keys()].map((path) => times.get(path) ?? null)) ?? time;
  return own.source === time.source && own.ms > time.ms ? time : own;
}

function listHeld({ found }: ReadAttempt, exercises: readonly string[]): string[] {
  return exercises.filter((id) =>
    [found.files, found.unclear, found.unfit].some((by) => by.has(id)),
  );
}

function mayHoldWork(attempt: ReadAttempt, exercises: readonly string[]): boolean {
  const { upload, work, found } = attempt;
  const isUnread = work.leftOut.length + found.others.length > 0;
  const isNamed = work.leftOut.some((name) => exercises.some((id) => isCopyOf(name, id)));
  return listHeld(attempt, exercises).length > 0 || isNamed || (upload !== '' && isUnread);
}

/** Whether one upload can replace another, or came at another time. What cannot be read can hold any exercise. */
function areSeparate(uploads: readonly ReadAttempt[], exercises: readonly string[]): boolean {
  if (uploads.length < 2) return false;
  const held = uploads.flatMap((upload) => listHeld(upload, exercises));
  return (
    new Set(held).size < held.length ||
    new Set(uploads.map(({ upload }) => `${readVersion(upload)} ${readLateMark(upload)}`)).size >
      1 ||
    (held.length === exercises.length &&
      uploads.some((one) => listHeld(one, exercises).length === 0))
  );
}

/** A second file for an exercise can be its correction, although it lies in a less likely place. */
function splitRivals(
  attempt: ReadAttempt,
  exercises: readonly string[],
  find: FindWork,
): ReadAttempt[] {
  const { found, work } = attempt;
  const rivals = exercises.flatMap((id) => {
    const file = found.files.get(id);
    if (file === undefined) return [];
    const others = [
      ...(found.passedOver.get(id) ?? []),
      ...work.leftOut.filter((name) => isCopyOf(name, id)),
    ];
    return others.filter((other) => !isOutdated(other, file, work));
  });
  if (rivals.length === 0) return [attempt];
  // A file that was left out for its name has the same path as the one that was taken.
  const isRival = (path: string) =>
    rivals.includes(path) && ![...found.files.values()].includes(path);
  const first = selectFiles(attempt, attempt.upload, (path) => !isRival(path), find);
  const rest = selectFiles(attempt, rivals[0]!, isRival, find);
  const leftOut = work.leftOut.filter((name) => rivals.includes(name));
  return [
    { ...first, time: attempt.time, made: attempt.made },
    { ...rest, work: { ...rest.work, leftOut }, made: null },
  ];
}

/** Whether a file that was left out has the name of an exercise, and is no output of a compiler. */
function isCopyOf(name: string, exercise: string): boolean {
  return /\.(?:ts|txt)$/i.test(name) && isNamedFor(name, exercise);
}

function isOutdated(other: string, file: string, { times }: TakenIn): boolean {
  if (discarded.test(other) && !discarded.test(file)) return true;
  const [own, taken] = [times.get(other), times.get(file)];
  return own !== undefined && taken !== undefined && own.ms < taken.ms - copyMs;
}

/** A workspace holds all stubs. Beside a file that was worked on, a stub takes nothing back. */
function withoutStubs(uploads: readonly ReadAttempt[]): ReadAttempt[] {
  const isWorkedOn = (id: string) =>
    uploads.some(({ found }) => found.files.has(id) && !found.untouched.has(id));
  return uploads.map((upload) => {
    const { found } = upload;
    const files = [...found.files].filter(([id]) => !(found.untouched.has(id) && isWorkedOn(id)));
    return { ...upload, found: { ...found, files: new Map(files) } };
  });
}
