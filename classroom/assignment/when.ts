import { ClassInputError } from './class-input-error.ts';
import { momentOf, offsetOf } from './time-zone.ts';
import { findDate } from './written-date.ts';
import { zones } from './zone-letters.ts';

const example = 'Use a format like 2026-11-30T23:59:00+01:00.';

/**
 * Parses a date and time into ms since 1970, and never guesses. A time without an offset is in `timeZone`. Throws ClassInputError,
 * whose message begins with `what`.
 */
export function parseWhen(text: string, what: string, timeZone: string | null = null): number {
  if (/^1\d{9}$/.test(text)) return Number(text) * 1000;
  const invalid = (reason: string, remedy = example) =>
    new ClassInputError(`${what} is ${JSON.stringify(text)}, ${reason}.`, remedy);
  const date = findDate(text);
  if (!date || date.timeMs === null) throw invalid('which is not a date with a time of day');
  if (date.days.length > 1) throw invalid('where the day and month are ambiguous');
  const wallMs = date.days[0]! + date.timeMs;
  const offsets = offsetOf(date.zone) === null ? (zones[date.zone]?.split(' ') ?? []) : [date.zone];
  if (offsets.length === 1) return momentOf(wallMs, offsets[0]!);
  const localMs = timeZone === null ? null : momentOf(wallMs, timeZone);
  if (offsets.length > 1 && !offsets.some((offset) => momentOf(wallMs, offset) === localMs))
    throw invalid(`whose time zone could be ${offsets.join(' or ')}`);
  if (localMs !== null) return localMs;
  throw invalid(
    'which has no time zone',
    'Use a format like 2026-11-30T23:59:00+01:00, or set "timeZone": "Europe/Berlin" in the assignment.',
  );
}
