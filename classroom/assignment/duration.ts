import { foldLetters } from '../matching/fold.ts';
import type { Extension } from './late.ts';

/** Each unit's names, in lower case and without accents, and its length in hours. */
const units = {
  days: ['d|days?|tage?n?|jours?|dias?|giorn[oi]|dagen|dagar|dni|день|дн[еия]\\p{L}*|天|日数', 24],
  hours: ['h|hrs?|hours?|std|stunden?|heures?|horas?|ore|uren|час\\p{L}*|小时', 1],
  minutes: ['mins?|minut\\p{L}+|分钟', 1 / 60],
  seconds: ['secs?|seconds?|sekunden', 1 / 3600],
} as const;
export type Unit = keyof typeof units;

const patterns = Object.entries(units).map(([unit, [names]]) => ({
  unit: unit as Unit,
  amount: new RegExp(
    `(?<![a-z\\d.,])\\+?(\\d+(?:[.,]\\d+)?) ?(?:(?:more|extra) )?(?:${names})(?![a-zа-я])`,
    'u',
  ),
  // A single letter in a header is rarely a unit.
  word: new RegExp(`(?<![a-zа-я])(?![a-z](?![a-z]))(?:${names})(?![a-zа-я])`, 'u'),
}));

/** A length of time in a text. */
export interface FoundDuration {
  readonly length: Extension;
  /** Whether the text holds nothing else. */
  readonly isWhole: boolean;
}

/** Finds `48h`, `2 Tage`, `1 day 3 hours` or `49:10:00` in a text. A bare number counts only if `unit` is given. */
export function findDuration(text: string, unit?: Unit): FoundDuration | null {
  let rest = foldLetters(text)
    .replace(/^(\d+):(\d\d):(\d\d)$/, '$1h $2min $3sec')
    .replace(/(?<=\dh ?\d+)m\b/, 'min')
    .replace(/^(\d+):(\d\d)$/, unit ? '$1h $2min' : '$&')
    .replace(/^\+?\d+(?:[.,]\d+)?$/, unit ? `$& ${unit}` : '$&');
  const amounts = new Map<Unit, number>();
  for (const { unit: found, amount } of patterns)
    rest = rest.replace(amount, (_, number: string) => {
      amounts.set(found, Number(number.replace(',', '.')));
      return '';
    });
  if (amounts.size === 0) return null;
  const hours = [...amounts].reduce((sum, [one, count]) => sum + count * units[one][1], 0);
  // Days follow the calendar, where one can have 23 or 25 hours.
  const days = amounts.size === 1 ? amounts.get('days') : undefined;
  return { length: days === undefined ? { hours } : { days }, isWhole: /^[\s,]*$/.test(rest) };
}

/** The unit that a header such as "Extension (days)" names. */
export function findUnit(label: string): Unit | undefined {
  const words = foldLetters(label.replace(/(?<=\p{Ll})(?=\p{Lu})/gu, ' '));
  return patterns.find(({ word }) => word.test(words))?.unit;
}
