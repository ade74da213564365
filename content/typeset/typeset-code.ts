import { type Line, line, lineWidth, span, wrapLine } from '../../text/index.ts';
import { getGlyphs, type TypesetOptions } from './typeset-options.ts';

const continuationMarker = span('↪ ', 'muted');

/**
 * Lays out a code block with a bar in the gutter. On screen, long lines wrap with a continuation
 * marker.
 */
export function typesetCode(text: string, language: string, options: TypesetOptions): Line[] {
  const colored = options.highlight?.(text, language) ?? text.split('\n').map((row) => line(row));
  if (options.screenReader) return [...colored];
  const bar = span(getGlyphs(options).code, 'border');
  const rows = options.printed
    ? colored
    : colored.flatMap((row) => wrapCode(row, options.width - bar.text.length));
  return rows.map((row) => [bar, ...row]);
}

function wrapCode(row: Line, width: number): Line[] {
  if (lineWidth(row) <= width) return [row];
  const [first, ...rest] = wrapLine(row, width);
  return [
    first!,
    ...rest
      .flatMap((part) => wrapLine(part, width - 2))
      .map((part) => [continuationMarker, ...part]),
  ];
}
