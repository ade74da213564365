import { mayHaveThousands, parseNumber } from '../../inputs/tables/numbers.ts';

/** A student's result in a table of marks. `percent` is null unless the status is `graded`. */
export interface Mark {
  readonly status: 'graded' | 'excused' | 'no-mark';
  readonly percent: number | null;
}

/** The result of a student who isn't in the table, or whose cell is empty. */
export const noMark: Mark = { status: 'no-mark', percent: null };

/** Matches `8`, `7,5`, `80%`, `8/10` and `8 out of 10`. */
export const markPattern = /^(-?\d+(?:[.,]\d+)?)\s*(?:(%)|(?:\/|out of)\s*(\d+(?:[.,]\d+)?))?$/i;

/** Parses the points for an exercise, written like a mark. Returns null if they're invalid. */
export function parsePoints(text: string): { points: number; unit?: 'percent' } | null {
  const [, number, , outOf] = markPattern.exec(text.trim()) ?? [];
  if (mayHaveThousands(outOf ?? '') || (!text.endsWith('%') && mayHaveThousands(number ?? '')))
    return null;
  // `Number` also reads `.5` and `+5`.
  const value = number
    ? Number(number.replace(',', '.'))
    : Number(text.replace(/%$/, '').trim() || Number.NaN);
  const points = outOf ? (100 * value) / parseNumber(outOf) : value;
  if (!Number.isFinite(points) || points < 0) return null;
  return outOf || text.endsWith('%') ? { points, unit: 'percent' } : { points };
}

/** What a spreadsheet makes of `8/10`: `2027-08-10`, `8/10/27`, `10-Aug`, `08. Okt` or `Aug-10`. */
const datePattern = /^\d+[-/.]\d+[-/.]\d+|^\d+(?:-|\. ?)\p{L}{3,4}\.?$|^\p{L}{3}-\d+$|^\d+月/u;

const thousandsProblem =
  'is ambiguous. Write it without a thousands separator, and with at most two decimals.';

/**
 * Parses a cell, or returns what's wrong with it and how to fix that. `scales` has each maximum
 * that the table states for the cell.
 */
export function parseMark(cell: string, scales: readonly number[]): Mark | string {
  const text = cell.normalize('NFKC');
  if (/^(?:[-–—]*|n\/a|not interviewed)$/i.test(text)) return noMark;
  if (/^(?:ex|excused|exempt|entschuldigt)$/i.test(text))
    return { status: 'excused', percent: null };
  const [, number, percentSign, denominator] = markPattern.exec(text) ?? [];
  if (number === undefined)
    return datePattern.test(text)
      ? 'looks like a date, which is what spreadsheets make of 8/10. Format the column as Text, and enter the mark again.'
      : 'isn\'t a mark. Write a number (0 counts), or "excused" to leave it out of their grade.';
  if (mayHaveThousands(denominator ?? '')) return thousandsProblem;
  const stated = denominator ? [parseNumber(denominator), ...scales] : scales;
  const [outOf, other] = new Set(percentSign ? [100] : stated);
  if (outOf === undefined)
    return 'has no maximum. Add it to the column\'s header, as in "Interview (out of 10)".';
  if (other !== undefined) return `could be out of ${outOf} or ${other}. Use the same maximum.`;
  const points = parseNumber(number);
  if (mayHaveThousands(number) && points * 1000 <= outOf) return thousandsProblem;
  if (outOf === 100 && text === number && points > 0 && points < 1)
    return `could mean ${Math.round(points * 100)}% or ${points}%. Write it with a percent sign.`;
  if (outOf > 0 && points >= 0 && points <= outOf)
    return { status: 'graded', percent: (100 * points) / outOf };
  return `isn't between 0 and ${outOf}. Correct the mark or the maximum.`;
}
