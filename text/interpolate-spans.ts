import { type Line, type Span, span } from './line.ts';
import type { TextStyle } from './text-style.ts';

/**
 * Fills a message's `{placeholders}` with spans, so that a sentence with styled words can be
 * translated as a whole. The rest of the text gets `styles`.
 */
export function interpolateSpans(
  message: string,
  spans: Readonly<Record<string, Span>>,
  ...styles: TextStyle[]
): Line {
  return message
    .split(/\{(\w+)\}/)
    .map((part, index) =>
      index % 2 === 0 ? span(part, ...styles) : (spans[part] ?? span(`{${part}}`, ...styles)),
    )
    .filter(({ text }) => text !== '');
}
