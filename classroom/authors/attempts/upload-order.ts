import type { LoadedAttempt, UploadFiles } from './class-submissions.ts';

/** Files that are copied together can get times this far apart, in any order. */
export const copyWindowMs = 3_600_000;

/**
 * Microsoft Teams stores each upload in a folder such as `Version 2`, and Schoology in
 * `Revision 2 - Late`.
 */
const versionPattern =
  /(?:^|\/)(?:version|versión|versão|versione|versie|versjon|wersja|r[eé]visi[oó]n|revisão|attempt|versuch|tentative|intento|バージョン|版本|버전|версия)[ _#-]*(\d+)(?!\d|\.\d)/iu;

/** Returns the version number that a platform put in an upload's path, or null if there is none. */
export function parseUploadVersion(path: string): number | null {
  const [, number] = versionPattern.exec(path.normalize('NFC')) ?? [];
  return number === undefined ? null : Number(number);
}

/** Sorts the uploads in an entry into their most likely order, oldest first. */
export function compareUploads(a: UploadFiles, b: UploadFiles): number {
  const byTime = (a.orderingTime?.ms ?? Infinity) - (b.orderingTime?.ms ?? Infinity);
  return compareVersions(a, b) || byTime || compareNumbers(a.upload, b.upload);
}

/**
 * Returns whether `newer` definitely came after `older`, not just probably. The two must already be
 * in that order among a student's attempts.
 */
export function isDefinitelyNewer(newer: LoadedAttempt, older: LoadedAttempt): boolean {
  if (newer.origin || older.origin) return !older.hasUnsureOrder;
  if (newer.serial !== older.serial && newer.serial !== undefined && older.serial !== undefined)
    return newer.serial > older.serial;
  const havePlatformTimes =
    newer.orderingTime?.source === 'platform' && older.orderingTime?.source === 'platform';
  if (newer.path !== older.path || havePlatformTimes) return isNewerEntry(newer, older);
  if (compareVersions(newer, older) > 0) return true;
  // A loose file may have its download time, so only an archive can prove that it's the newer
  // upload.
  if (
    newer.orderingTime?.source !== 'archive' ||
    !older.orderingTime ||
    older.orderingTime.ms >= newer.orderingTime.ms
  )
    return false;
  return (
    older.orderingTime.source === 'files' ||
    (haveSimilarNames(newer.upload, older.upload) &&
      compareNumbers(newer.upload, older.upload) >= 0)
  );
}

function isNewerEntry(newer: LoadedAttempt, older: LoadedAttempt): boolean {
  if (!newer.orderingTime || !older.orderingTime) return false;
  if (newer.orderingTime.source !== 'files') return newer.orderingTime.ms > older.orderingTime.ms;
  return (
    older.orderingTime.source === 'files' &&
    newer.orderingTime.ms > older.orderingTime.ms + copyWindowMs
  );
}

function compareVersions(a: UploadFiles, b: UploadFiles): number {
  const first = parseUploadVersion(a.upload);
  const second = parseUploadVersion(b.upload);
  return first === null || second === null ? 0 : first - second;
}

/** Compares two names by the numbers in them: `week-1 (2).zip` comes after `week-1.zip`. */
export function compareNumbers(a: string, b: string): number {
  const numbersIn = (name: string) => (name.match(/\d+/g) ?? []).join(' ');
  return numbersIn(a).localeCompare(numbersIn(b), 'en', { numeric: true });
}

/** Archives with different names, or in different folders, may be from different people. */
function haveSimilarNames(a: string, b: string): boolean {
  const [first, second] = [a, b].map((name) =>
    name.toLowerCase().replace(/(?:\.tar)?\.\w+$|[^\p{L}/]/gu, ''),
  ) as [string, string];
  return first.startsWith(second) || second.startsWith(first);
}
