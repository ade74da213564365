import type { Answers } from '../../../inputs/assignment/answers.ts';
import {
  isTimeZone,
  parseOffsetMs,
  wallClockToEpochMs,
} from '../../../inputs/assignment/time-zone.ts';
import { findDate, type WrittenDate } from '../../../inputs/assignment/written-date.ts';
import { offsetsByAbbreviation } from '../../../inputs/assignment/zone-abbreviations.ts';
import { ClassInputError } from '../../../inputs/common/class-input-error.ts';

const hourMs = 3_600_000;
/** An unknown abbreviation could stand for any zone between these. */
const farthestZones = ['-12:00', '+14:00'];

/** The information available for determining a timestamp's zone. */
export interface ZoneHints {
  /** The class's time zone, or null if the assignment doesn't specify one. */
  readonly timeZone: string | null;
  readonly answers?: Answers | undefined;
}

/** Records that a timestamp might be in a different zone than the one assumed. */
export interface ZoneAmbiguity {
  /** The subject of the `--answer` that resolves it. */
  readonly subject: string;
  readonly statedZone: string;
  readonly likely: readonly string[];
  /** The timestamp in epoch ms for each of the other candidate zones. Empty if none is stated. */
  readonly othersMs: readonly number[];
}

/** A time in epoch ms. `zone` is set if its time zone is ambiguous. */
export interface PlatformTime {
  readonly ms: number;
  readonly zone?: ZoneAmbiguity;
}

/** Sakai's older format, in UTC: `20261102101112123`. */
const sakaiPattern = /^(\d{4})(\d\d)(\d\d)(\d\d)(\d\d)(\d\d)(\d{3})$/;

/**
 * Parses a timestamp as learning platforms write it: `2026-11-02 10:11:12.123456 CET`. Returns null
 * if it's invalid, or if the text has anything else.
 */
export function parsePlatformTime(
  text: string,
  hints: ZoneHints = { timeZone: null },
): PlatformTime | null {
  const normalized = text.trim().replace(sakaiPattern, '$1-$2-$3 $4:$5:$6.$7 UTC');
  const date = /^\d{4}-.*$/.test(normalized) ? findDate(normalized) : null;
  return date && toPlatformTime(date, hints);
}

/**
 * Returns null if the date has no time of day or has unknown words. One word in capitals is taken
 * for a zone that the teacher may have to explain.
 */
export function toPlatformTime(date: WrittenDate, hints: ZoneHints): PlatformTime | null {
  const unknown = date.unknownWords.join(' ');
  const isUnderstood = unknown === '' || (date.zone === '' && /^[A-Z]{2,5}$/.test(unknown));
  if (date.timeMs === null || !isUnderstood) return null;
  return resolveTimeZone(date.days[0]! + date.timeMs, date.zone || unknown, hints);
}

/**
 * Converts a wall-clock time to epoch ms. `zoneText` is an abbreviation, an offset, a name or empty.
 * The class's time zone resolves ambiguities where possible.
 */
export function resolveTimeZone(wallMs: number, zoneText: string, hints: ZoneHints): PlatformTime {
  if (parseOffsetMs(zoneText) !== null || zoneText.includes('/'))
    return { ms: wallClockToEpochMs(wallMs, zoneText) };
  const subject = zoneText || 'time zone';
  const offsets = offsetsByAbbreviation[zoneText];
  const isUnknown = !offsets && (zoneText !== '' || hints.timeZone === null);
  const answer = isUnknown || offsets?.includes(' ') ? getAnsweredZone(subject, hints) : undefined;
  if (answer) return { ms: wallClockToEpochMs(wallMs, answer) };
  const likely = listLikelyZones(wallMs, zoneText, hints.timeZone);
  const [ms, ...othersMs] = [...likely, ...(zoneText && !offsets ? farthestZones : [])].map(
    (zone) => wallClockToEpochMs(wallMs, zone),
  );
  if (!isUnknown && othersMs.length === 0) return { ms: ms! };
  return {
    ms: ms!,
    zone: { subject, statedZone: zoneText ? `"${zoneText}"` : 'none', likely, othersMs },
  };
}

function listLikelyZones(wallMs: number, zoneText: string, timeZone: string | null): string[] {
  const offsets = offsetsByAbbreviation[zoneText]?.split(' ');
  if (!offsets) return [timeZone ?? 'UTC'];
  if (timeZone === null) return offsets;
  const distance = (zone: string) =>
    Math.abs(wallClockToEpochMs(wallMs, zone) - wallClockToEpochMs(wallMs, timeZone));
  const exact = offsets.filter((zone) => distance(zone) === 0);
  const near = exact.length > 0 ? exact : offsets.filter((zone) => distance(zone) <= 3 * hourMs);
  return near.length === 1 ? near : offsets;
}

function getAnsweredZone(subject: string, { answers }: ZoneHints): string | undefined {
  const answer = answers?.getText(subject);
  if (answer === undefined || parseOffsetMs(answer) !== null || isTimeZone(answer)) return answer;
  throw new ClassInputError(
    `"${answer}" isn't a known time zone.`,
    `Answer with a name or an offset: --answer "${subject}=Asia/Shanghai", or "${subject}=+08:00".`,
  );
}
