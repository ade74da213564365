import { ClassInputError } from './class-input-error.ts';
import { momentOf, ownZone } from './time-zone.ts';
import { readWrittenDate } from './written-date.ts';
import { zones } from './zone-letters.ts';

const local = /^\d{4}-\d{2}-\d{2}[T ]\d{2}:\d{2}(?::\d{2}(?:\.\d+)?)?$/;
/** After a time of day: `Z`, `+01:00`, ` -0800`, `+01`, ` UTC`, ` GMT+8`. */
const offset =
  /(?<=:\d\d(?:\.\d+)?(?: ?[AaPp][Mm])?) ?(?:(?:Z|UTC|GMT)|(?:UTC|GMT)?([+-])(\d\d?)(?::?(\d\d))?)$/;

/**
 * A moment as ms since 1970, also as spreadsheets and school systems write it. One without an offset is read in `timeZone`, the
 * assignment's. Throws ClassInputError, naming `what` holds it.
 */
export function parseWhen(text: string, what: string, timeZone: string | null = null): number {
  const { wallMs, zone = timeZone } = splitWhen(text);
  if (wallMs === 'unclear')
    throw new ClassInputError(
      `${what} is ${JSON.stringify(text)}, where day and month could be exchanged.`,
      example,
    );
  const ms = requireMoment(wallMs ?? Number.NaN, text, what);
  const meant = zones[/ ([A-Z]{3,4})$/.exec(text)?.[1] ?? '']?.split(' ') ?? [];
  const isOwn = (one: string) => zone !== null && momentOf(ms, zone) === momentOf(ms, one);
  if (meant.length === 1) return momentOf(ms, meant[0]!);
  if (meant.length > 1 && !meant.some(isOwn))
    throw new ClassInputError(
      `${what} is ${JSON.stringify(text)}, whose time zone can be ${meant.join(' or ')}.`,
      example,
    );
  if (zone !== null) return momentOf(ms, zone);
  throw new ClassInputError(
    `${what} is ${JSON.stringify(text)}, which does not say in which time zone.`,
    'Write it like 2026-11-30T23:59:00+01:00, or set "timeZone": "Europe/Berlin" in the assignment.',
  );
}

/** All moments that a text can mean: two where day and month can be exchanged, the end of a day without a time, none for other texts. */
export function guessWhen(text: string, timeZone: string | null): number[] {
  const timed = untilEndOfDay(text);
  const unclear = /(\d\d?)[-/](\d\d?)[-/]/;
  const readings =
    splitWhen(timed).wallMs === 'unclear'
      ? ['$1.$2.', '$2.$1.'].map((dayFirst) => timed.replace(unclear, dayFirst))
      : [timed];
  return readings
    .map(splitWhen)
    .flatMap(({ wallMs, zone }) =>
      typeof wallMs === 'number' && !Number.isNaN(wallMs)
        ? momentOf(wallMs, zone ?? timeZone ?? ownZone())
        : [],
    );
}

/** Adds the last second of the day to a date that has no time. */
export function untilEndOfDay(text: string): string {
  const timed = `${text} 23:59:59`;
  return readWrittenDate(text) === null && readWrittenDate(timed) !== null ? timed : text;
}

/** What the clock showed, and the offset if the text has one. */
function splitWhen(text: string): { wallMs: ReturnType<typeof readWrittenDate>; zone?: string } {
  // Seconds since 1970.
  if (/^1\d{9}$/.test(text)) return { wallMs: Number(text) * 1000, zone: '+00:00' };
  const plain = text.replace(offset, '');
  const day = plain.slice(0, 10);
  // Date.parse would take 31 February for a day in March.
  if (local.test(plain) && !new Date(day).toJSON()?.startsWith(day)) return { wallMs: null };
  const wallMs = local.test(plain)
    ? Date.parse(`${plain.replace(' ', 'T')}Z`)
    : readWrittenDate(plain);
  if (plain === text) return { wallMs };
  const [, sign = '+', hours = '0', minutes = '00'] = offset.exec(text)!;
  return { wallMs, zone: `${sign}${hours.padStart(2, '0')}:${minutes}` };
}

const example = 'Write it like 2026-11-30T23:59:00+01:00.';

function requireMoment(ms: number, text: string, what: string): number {
  if (!Number.isNaN(ms)) return ms;
  throw new ClassInputError(
    `${what} is ${JSON.stringify(text)}, which is not a date with a time of day.`,
    example,
  );
}
