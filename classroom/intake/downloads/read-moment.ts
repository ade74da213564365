import type { Answers } from '../../assignment/answers.ts';
import { ClassInputError } from '../../assignment/class-input-error.ts';
import {
  getSystemTimeZone,
  isTimeZone,
  parseOffsetMs,
  wallClockToEpochMs,
} from '../../assignment/time-zone.ts';
import { findDate } from '../../assignment/written-date.ts';
import { offsetsByAbbreviation } from '../../assignment/zone-abbreviations.ts';

const hour = 3_600_000;

/** What tells in which zone a time is. */
export interface ZoneClues {
  /** Where the clocks of the class are; null where the assignment does not tell. */
  readonly timeZone: string | null;
  readonly answers?: Answers | undefined;
}

/** That a time can be in another zone than the one in which it was read. */
export interface ZoneDoubt {
  /** For the teacher's answer. */
  readonly subject: string;
  readonly says: string;
  readonly likely: readonly string[];
  /** The moment in the other zones. */
  readonly othersMs: readonly number[];
}

/** A moment in ms since 1970. */
export interface Moment {
  readonly ms: number;
  readonly zone?: ZoneDoubt;
}

/** Sakai's older form, in UTC: `20261102101112123`. */
const digits = /^(\d{4})(\d\d)(\d\d)(\d\d)(\d\d)(\d\d)(\d{3})$/;

/** A moment as learning platforms write it, `2026-11-02 10:11:12.123456 CET`; null when it is none. */
export function readMoment(text: string, clues: ZoneClues = { timeZone: null }): Moment | null {
  const plain = text.trim().replace(digits, '$1-$2-$3 $4:$5:$6.$7 UTC');
  const date = /^\d{4}-.*$/.test(plain) ? findDate(plain) : null;
  return date?.timeMs == null ? null : placeInZone(date.days[0]! + date.timeMs, date.zone, clues);
}

/** The moment at which clocks show `wallMs`, in the zone that has these letters or this offset, or none. The class's zone settles what it can. */
export function placeInZone(wallMs: number, letters: string, clues: ZoneClues): Moment {
  if (parseOffsetMs(letters) !== null) return { ms: wallClockToEpochMs(wallMs, letters) };
  const subject = letters || 'time zone';
  const likely = listLikely(wallMs, letters, clues.timeZone);
  const answer =
    likely.length > 1 || offsetsByAbbreviation[letters]?.includes(' ')
      ? readAnswer(subject, clues)
      : undefined;
  const [ms, ...othersMs] = (answer ? [answer] : likely).map((zone) =>
    wallClockToEpochMs(wallMs, zone),
  );
  if (othersMs.every((other) => other === ms)) return { ms: ms! };
  return { ms: ms!, zone: { subject, says: letters ? `"${letters}"` : 'none', likely, othersMs } };
}

function listLikely(wallMs: number, letters: string, timeZone: string | null): string[] {
  const known = offsetsByAbbreviation[letters]?.split(' ');
  // Without a word from the assignment, its deadline is in UTC, and this computer's clock is the only other clue.
  if (!known) return timeZone === null ? [getSystemTimeZone(), 'UTC'] : [timeZone];
  const distance = (zone: string) =>
    Math.abs(
      wallClockToEpochMs(wallMs, zone) -
        wallClockToEpochMs(wallMs, timeZone ?? getSystemTimeZone()),
    );
  const same = known.filter((zone) => distance(zone) === 0);
  const near = same.length > 0 ? same : known.filter((zone) => distance(zone) <= 3 * hour);
  return near.length === 1 ? near : known;
}

function readAnswer(subject: string, { answers }: ZoneClues): string | undefined {
  const answer = answers?.getText(subject);
  if (answer === undefined || parseOffsetMs(answer) !== null || isTimeZone(answer)) return answer;
  throw new ClassInputError(
    `"${answer}" isn't a known time zone.`,
    `Answer with a name or an offset: --answer "${subject}=Asia/Shanghai", or "${subject}=+08:00".`,
  );
}
