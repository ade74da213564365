import { pluralize } from '../../../text/words.ts';
import { normalizeLetters } from '../common/normalize.ts';
import { mayHaveThousands } from '../tables/numbers.ts';
import type { Extension } from './late-policy.ts';

/** Each unit's names (lowercase, without accents) and its length in hours. */
const units = {
  // In "lab 2 week 3", the week has a number of its own.
  weeks: ['weeks|week(?! \\d+(?! ?[dh\\d]))|wks?|wochen?|semaines?|semanas?|周', 168],
  days: ['d|days?|tage?n?|jours?|dias?|giorn[oi]|dagen|dagar|dni|день|дн[еия]\\p{L}*|天|日数', 24],
  hours: ['h|hrs?|hours?|std|stunden?|heures?|horas?|ore|uren|час\\p{L}*|小时', 1],
  minutes: ['mins?|minut\\p{L}+|分钟', 1 / 60],
  seconds: ['secs?|seconds?|sekunden', 1 / 3600],
} as const;
export type DurationUnit = keyof typeof units;

const patterns = Object.entries(units).map(([unit, [names]]) => ({
  unit: unit as DurationUnit,
  amount: new RegExp(
    `(?<![a-z\\d.,])\\+?(\\d+(?:[.,]\\d+)?) ?(?:(?:more|extra) )?(?:${names})(?![a-zа-я])`,
    'u',
  ),
  // A single letter in a header is rarely a unit.
  word: new RegExp(`(?<![a-zа-я])(?![a-z](?![a-z]))(?:${names})(?![a-zа-я])`, 'u'),
}));

const smallNumbers =
  'zero one two three four five six seven eight nine ten eleven twelve thirteen fourteen fifteen sixteen seventeen eighteen nineteen'.split(
    ' ',
  );
const tens = 'twenty thirty forty fifty sixty seventy eighty ninety'.split(' ');

/** A duration found in a string. */
export interface FoundDuration {
  readonly length: Extension;
  /** The rest of the string, which is empty if it contains nothing but the duration. */
  readonly unknownWords: readonly string[];
}

/**
 * Finds a duration such as `48h`, `2 Tage`, `1 day 3 hours` or `49:10:00` in a string. A bare
 * number only counts if `unit` is set. Words such as "a day" are common in prose, so they only count
 * if they're the entire string.
 */
export function findDuration(text: string, unit?: DurationUnit): FoundDuration | null {
  const normalized = normalizeLetters(text);
  const informal = sumAmounts(respell(normalized), unit);
  return informal?.unknownWords.length === 0 ? informal : sumAmounts(normalized, unit);
}

/** Rewrites "two and a half days" or "a 1-week extension" with only digits and units. */
function respell(text: string): string {
  return text
    .replace(/\s+/g, ' ')
    .replace(/^(?:by|for|plus|\+) | (?:more|extra|longer|extension)$/g, '')
    .replace(/(?<=\w)-(?=[a-z])/g, ' ')
    .replace(/\b([a-z]+)(?:(?<=ty) (one|two|three|four|five|six|seven|eight|nine))?\b/g, toDigits)
    .replace(/^an? (?:extra )?(?=\d|half)/, '')
    .replace(/^half(?: an?)? /, '0.5 ')
    .replace(/^an? /, '1 ')
    .replace(/^(\d+)( [a-z]+)? and a half/, '$1.5$2')
    .replace(/(?<=\d ?)w(?![a-z])/, 'wk')
    .replace(/ and (?=\d)/g, ' ');
}

function toDigits(words: string, first: string, second = 'zero'): string {
  if (tens.includes(first))
    return String(20 + 10 * tens.indexOf(first) + smallNumbers.indexOf(second));
  return smallNumbers.includes(first) ? String(smallNumbers.indexOf(first)) : words;
}

function sumAmounts(text: string, unit?: DurationUnit): FoundDuration | null {
  let rest = text
    .replace(/^(\d+):(\d\d):(\d\d)$/, '$1h $2min $3sec')
    .replace(/(?<=\dh ?\d+)m\b/, 'min')
    .replace(/^(\d+):(\d\d)$/, unit ? '$1h $2min' : '$&')
    .replace(/^\+?\d+(?:[.,]\d+)?$/, unit ? `$& ${unit}` : '$&');
  const amounts = new Map<DurationUnit, number>();
  for (const { unit: matchedUnit, amount } of patterns)
    rest = rest.replace(amount, (match, number: string) => {
      if (mayHaveThousands(number)) return match;
      amounts.set(matchedUnit, Number(number.replace(',', '.')));
      return ' ';
    });
  if (amounts.size === 0) return null;
  const hours = [...amounts].reduce((sum, [name, count]) => sum + count * units[name][1], 0);
  // Days aren't converted to hours, because a calendar day can have 23 or 25.
  const isDays = [...amounts.keys()].every((name) => name === 'weeks' || name === 'days');
  const days = 7 * (amounts.get('weeks') ?? 0) + (amounts.get('days') ?? 0);
  return { length: isDays ? { days } : { hours }, unknownWords: rest.match(/[^\s,.:()]+/g) ?? [] };
}

/** Finds the unit in a header such as "Extension (days)". */
export function findDurationUnit(label: string): DurationUnit | undefined {
  const words = normalizeLetters(label.replace(/(?<=\p{Ll})(?=\p{Lu})/gu, ' '));
  // Most headers that mention a week name an assignment.
  if (/(?:\(|\bin )weeks\b/.test(words)) return 'weeks';
  return patterns.find(({ unit, word }) => unit !== 'weeks' && word.test(words))?.unit;
}

/**
 * Formats a duration as `1 day 2 minutes`, or as `1 d 2 min` if it's `short`. A partial second is
 * rounded up and no unit is dropped, because one second can cost another day's penalty.
 */
export function formatDuration(ms: number, style: 'long' | 'short' = 'long'): string {
  const seconds = Math.ceil(ms / 1000);
  const parts = [
    [Math.floor(seconds / 86_400), 'day', 'd'],
    [Math.floor(seconds / 3600) % 24, 'hour', 'h'],
    [Math.floor(seconds / 60) % 60, 'minute', 'min'],
    [seconds % 60, 'second', 's'],
  ] as const;
  return parts
    .filter(([count]) => count > 0)
    .map(([count, long, short]) =>
      style === 'long' ? pluralize(count, long) : `${count} ${short}`,
    )
    .join(' ');
}
