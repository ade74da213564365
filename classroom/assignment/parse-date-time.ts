import { ClassInputError } from './class-input-error.ts';
import { parseOffsetMs, wallClockToEpochMs } from './time-zone.ts';
import { findDate } from './written-date.ts';
import { offsetsByAbbreviation } from './zone-abbreviations.ts';

const formatHint = 'Use a format like 2026-11-30T23:59:00+01:00.';

/**
 * Parses a date and time into epoch ms, using `timeZone` if there's no offset. Never guesses:
 * invalid or ambiguous input throws a ClassInputError whose message starts with `label`.
 */
export function parseDateTime(text: string, label: string, timeZone: string | null = null): number {
  if (/^1\d{9}$/.test(text)) return Number(text) * 1000;
  const invalid = (reason: string, fix = formatHint) =>
    new ClassInputError(`${label} is ${JSON.stringify(text)}, ${reason}.`, fix);
  const date = findDate(text);
  if (!date || date.timeMs === null) throw invalid('which is not a date with a time of day');
  if (date.days.length > 1) throw invalid('where the day and month are ambiguous');
  const wallMs = date.days[0]! + date.timeMs;
  const offsets =
    parseOffsetMs(date.zone) === null
      ? (offsetsByAbbreviation[date.zone]?.split(' ') ?? [])
      : [date.zone];
  if (offsets.length === 1) return wallClockToEpochMs(wallMs, offsets[0]!);
  const localMs = timeZone === null ? null : wallClockToEpochMs(wallMs, timeZone);
  if (
    offsets.length > 1 &&
    !offsets.some((offset) => wallClockToEpochMs(wallMs, offset) === localMs)
  )
    throw invalid(`whose time zone could be ${offsets.join(' or ')}`);
  if (localMs !== null) return localMs;
  throw invalid(
    'which has no time zone',
    'Use a format like 2026-11-30T23:59:00+01:00, or set "timeZone": "Europe/Berlin" in the assignment.',
  );
}
