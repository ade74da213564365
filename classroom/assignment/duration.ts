import { normalizeLetters } from '../matching/normalize.ts';
import type { Extension } from './late-policy.ts';

/** Each unit's names (lowercase, without accents) and its length in hours. */
const units = {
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

/** A duration found in a string. */
export interface FoundDuration {
  readonly length: Extension;
  /** True if the string contains nothing but the duration. */
  readonly isEntireText: boolean;
}

/**
 * Finds a duration such as `48h`, `2 Tage`, `1 day 3 hours` or `49:10:00` in a string. A bare
 * number only counts if `unit` is set.
 */
export function findDuration(text: string, unit?: DurationUnit): FoundDuration | null {
  let rest = normalizeLetters(text)
    .replace(/^(\d+):(\d\d):(\d\d)$/, '$1h $2min $3sec')
    .replace(/(?<=\dh ?\d+)m\b/, 'min')
    .replace(/^(\d+):(\d\d)$/, unit ? '$1h $2min' : '$&')
    .replace(/^\+?\d+(?:[.,]\d+)?$/, unit ? `$& ${unit}` : '$&');
  const amounts = new Map<DurationUnit, number>();
  for (const { unit: matchedUnit, amount } of patterns)
    rest = rest.replace(amount, (_, number: string) => {
      amounts.set(matchedUnit, Number(number.replace(',', '.')));
      return '';
    });
  if (amounts.size === 0) return null;
  const hours = [...amounts].reduce((sum, [name, count]) => sum + count * units[name][1], 0);
  // Days aren't converted to hours, because a calendar day can have 23 or 25.
  const days = amounts.size === 1 ? amounts.get('days') : undefined;
  return { length: days === undefined ? { hours } : { days }, isEntireText: /^[\s,]*$/.test(rest) };
}

/** Finds the unit in a header such as "Extension (days)". */
export function findDurationUnit(label: string): DurationUnit | undefined {
  const words = normalizeLetters(label.replace(/(?<=\p{Ll})(?=\p{Lu})/gu, ' '));
  return patterns.find(({ word }) => word.test(words))?.unit;
}
