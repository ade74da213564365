import type { Line, Span } from './line.ts';
import type { TextStyle } from './text-style.ts';

/** Options for printing text. */
export interface PrintOptions {
  /** In columns. */
  readonly width: number;
  /** Adds color to a piece of text. Without it, the output is plain. */
  readonly color?: ((text: string, styles: readonly TextStyle[]) => string) | undefined;
}

/** Renders lines as a string for pagers and pipes, with a newline after each. */
export function renderLines(lines: readonly Line[], { color }: Partial<PrintOptions>): string {
  const renderSpan = ({ text, as }: Span): string => (color && as ? color(text, as) : text);
  return lines.map((spans) => `${spans.map(renderSpan).join('').trimEnd()}\n`).join('');
}
