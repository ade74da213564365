import { type Line, lineWidth, plainText, type Span, span } from './line.ts';
import { hasWide, headOf, widthOf } from './width.ts';

/** The line cut to `columns`, with an ellipsis where something is missing. */
export function cutLine(spans: Line, columns: number): Line {
  if (lineWidth(spans) <= columns) return spans;
  if (columns <= 0) return [];
  const kept: Span[] = [];
  let left = columns - 1;
  for (const part of spans) {
    const text = headOf(part.text, left);
    if (text) kept.push({ ...part, text });
    left -= widthOf(text);
    if (text !== part.text) break;
  }
  return [...kept, span('…', 'muted')];
}

/** The same for prose: cut between two words where there is a blank to cut at. */
export function cutAtWord(spans: Line, columns: number): Line {
  const kept = cutLine(spans, columns);
  if (kept === spans || columns <= 1) return kept;
  const next = plainText(spans).charAt(plainText(kept).length - 1);
  const shown = kept.slice(0, -1);
  const isBetweenWords = next === ' ' || hasWide(plainText(shown).slice(-1) + next);
  if (isBetweenWords || !shown.some(({ text }) => text.includes(' '))) return kept;
  return [...withoutLastWord(shown), span('…', 'muted')];
}

function withoutLastWord(spans: readonly Span[]): Span[] {
  const at = spans.findLastIndex(({ text }) => text.includes(' '));
  const last = spans[at]!;
  return [...spans.slice(0, at), { ...last, text: last.text.replace(/ [^ ]*$/, ' ') }];
}

/** The line made exactly `columns` wide: cut, or filled with blanks. */
export function fillLine(spans: Line, columns: number): Line {
  const kept = cutLine(spans, columns);
  const missing = columns - lineWidth(kept);
  return missing > 0 ? [...kept, span(' '.repeat(missing))] : kept;
}

/** One line with `left` at its beginning and `right` at its end; `left` gives way when both do not fit. */
export function spreadLine(left: Line, right: Line, columns: number): Line {
  const end = cutLine(right, columns);
  const room = columns - lineWidth(end);
  const gap = lineWidth(end) > 0 ? 2 : 0;
  return [...fillLine(cutLine(left, Math.max(0, room - gap)), room), ...end];
}

/** A header. Where room is short, the muted parts of `left` go whole, the last one first; then it is cut between words. */
export function headerLine(left: Line, right: Line, columns: number): Line {
  const room = columns - lineWidth(right) - 2;
  const aside = left.findLastIndex(({ as }) => as?.includes('muted'));
  if (lineWidth(left) > room && aside >= 0)
    return headerLine(left.toSpliced(aside, 1), right, columns);
  return spreadLine(cutAtWord(left, room), right, columns);
}

/** The line in the middle of `columns`. */
export function centerLine(spans: Line, columns: number): Line {
  const kept = cutLine(spans, columns);
  return [span(' '.repeat(Math.floor((columns - lineWidth(kept)) / 2))), ...kept];
}

/** Exactly `rows` lines, each exactly `columns` wide. */
export function fillBlock(lines: readonly Line[], columns: number, rows: number): Line[] {
  return Array.from({ length: Math.max(0, rows) }, (_, row) => fillLine(lines[row] ?? [], columns));
}
