import type { LoadedAttempt } from './class-submissions.ts';

/** Files of one copy get their times within so long, in any order. */
export const copyMs = 3_600_000;

/** Microsoft Teams keeps each upload in a folder `Version 2`, Schoology in `Revision 2 - Late`. */
const version =
  /(?:^|\/)(?:version|versión|versão|versione|versie|versjon|wersja|r[eé]visi[oó]n|revisão|attempt|versuch|tentative|intento|バージョン|版本|버전|версия)[ _#-]*(\d+)(?!\d|\.\d)/iu;

/** The number that a school's system gave to the upload in a path; null where there is none. */
export function readVersion(path: string): number | null {
  const [, number] = version.exec(path.normalize('NFC')) ?? [];
  return number === undefined ? null : Number(number);
}

/** The likeliest order of the uploads in one entry, the oldest first. */
export function compareUploads(a: LoadedAttempt, b: LoadedAttempt): number {
  const byTime = (a.orderingTime?.ms ?? Infinity) - (b.orderingTime?.ms ?? Infinity);
  return compareVersions(a, b) || byTime || compareNumbers(a.upload, b.upload);
}

/** Whether it is known, and not only likely, that `newer` came after `older`. They stand in this order among a learner's attempts. */
export function isSurelyNewer(newer: LoadedAttempt, older: LoadedAttempt): boolean {
  if (newer.serial !== older.serial && newer.serial !== undefined && older.serial !== undefined)
    return newer.serial > older.serial;
  const areTold =
    newer.orderingTime?.source === 'platform' && older.orderingTime?.source === 'platform';
  if (newer.path !== older.path || areTold) return isNewerEntry(newer, older);
  if (compareVersions(newer, older) > 0) return true;
  // Beside an archive, a file can have the time of its download, so only the archive can show that it is the newer one.
  if (
    newer.orderingTime?.source !== 'archive' ||
    !older.orderingTime ||
    older.orderingTime.ms >= newer.orderingTime.ms
  )
    return false;
  return (
    older.orderingTime.source === 'files' ||
    (areNamedAlike(newer.upload, older.upload) && compareNumbers(newer.upload, older.upload) >= 0)
  );
}

function isNewerEntry(newer: LoadedAttempt, older: LoadedAttempt): boolean {
  if (!newer.orderingTime || !older.orderingTime) return false;
  if (newer.orderingTime.source !== 'files') return newer.orderingTime.ms > older.orderingTime.ms;
  return (
    older.orderingTime.source === 'files' && newer.orderingTime.ms > older.orderingTime.ms + copyMs
  );
}

function compareVersions(a: LoadedAttempt, b: LoadedAttempt): number {
  const [one, other] = [readVersion(a.upload), readVersion(b.upload)];
  return one === null || other === null ? 0 : one - other;
}

/** By the numbers in two names: `week-1 (2).zip` comes after `week-1.zip`. */
export function compareNumbers(a: string, b: string): number {
  const numbersIn = (name: string) => (name.match(/\d+/g) ?? []).join(' ');
  return numbersIn(a).localeCompare(numbersIn(b), 'en', { numeric: true });
}

/** Archives with unlike names, or in unlike folders, can be those of different people. */
function areNamedAlike(a: string, b: string): boolean {
  const [one, other] = [a, b].map((name) =>
    name.toLowerCase().replace(/(?:\.tar)?\.\w+$|[^\p{L}/]/gu, ''),
  ) as [string, string];
  return one.startsWith(other) || other.startsWith(one);
}
