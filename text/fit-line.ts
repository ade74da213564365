import { type Line, lineWidth, plainText, type Span, span } from './line.ts';
import { hasWideChar, sliceToWidth, widthOf } from './width.ts';

/** Truncates a line to `columns`, ending it with an ellipsis if anything was removed. */
export function truncateLine(spans: Line, columns: number): Line {
  if (lineWidth(spans) <= columns) return spans;
  if (columns <= 0) return [];
  const truncated: Span[] = [];
  let remaining = columns - 1;
  for (const part of spans) {
    const text = sliceToWidth(part.text, remaining);
    if (text) truncated.push({ ...part, text });
    remaining -= widthOf(text);
    if (text !== part.text) break;
  }
  return [...truncated, span('…', 'muted')];
}

/** Truncates a line at a word boundary if possible. */
export function truncateAtWord(spans: Line, columns: number): Line {
  const truncated = truncateLine(spans, columns);
  if (truncated === spans || columns <= 1) return truncated;
  const next = plainText(spans).charAt(plainText(truncated).length - 1);
  const shown = truncated.slice(0, -1);
  const isBetweenWords = next === ' ' || hasWideChar(plainText(shown).slice(-1) + next);
  if (isBetweenWords || !shown.some(({ text }) => text.includes(' '))) return truncated;
  return [...withoutLastWord(shown), span('…', 'muted')];
}

function withoutLastWord(spans: readonly Span[]): Span[] {
  const at = spans.findLastIndex(({ text }) => text.includes(' '));
  const last = spans[at]!;
  return [...spans.slice(0, at), { ...last, text: last.text.replace(/ [^ ]*$/, ' ') }];
}

/** Pads or truncates a line to exactly `columns`. */
export function fitLine(spans: Line, columns: number): Line {
  const truncated = truncateLine(spans, columns);
  const missing = columns - lineWidth(truncated);
  return missing > 0 ? [...truncated, span(' '.repeat(missing))] : truncated;
}

/**
 * Returns a line with `left` aligned left and `right` aligned right. If both don't fit, `left` is
 * truncated.
 */
export function justifyLine(left: Line, right: Line, columns: number): Line {
  const end = truncateLine(right, columns);
  const available = columns - lineWidth(end);
  const gap = lineWidth(end) > 0 ? 2 : 0;
  return [...fitLine(truncateLine(left, Math.max(0, available - gap)), available), ...end];
}

/**
 * Lays out a header. If it doesn't fit, drops the muted spans of `left`, last first, and then
 * truncates at a word boundary.
 */
export function headerLine(left: Line, right: Line, columns: number): Line {
  const available = columns - lineWidth(right) - 2;
  const lastMutedIndex = left.findLastIndex(({ as }) => as?.includes('muted'));
  if (lineWidth(left) > available && lastMutedIndex >= 0)
    return headerLine(left.toSpliced(lastMutedIndex, 1), right, columns);
  return justifyLine(truncateAtWord(left, available), right, columns);
}

/** Centers a line within `columns`. */
export function centerLine(spans: Line, columns: number): Line {
  const truncated = truncateLine(spans, columns);
  return [span(' '.repeat(Math.floor((columns - lineWidth(truncated)) / 2))), ...truncated];
}

/** Pads or truncates to exactly `rows` lines of exactly `columns` each. */
export function fitBlock(lines: readonly Line[], columns: number, rows: number): Line[] {
  return Array.from({ length: Math.max(0, rows) }, (_, row) => fitLine(lines[row] ?? [], columns));
}
