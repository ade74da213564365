import type { Line, Span } from './line.ts';
import type { TextStyle } from './text-style.ts';

/** Options for printing text. */
export interface PrintOptions {
  /** In columns. */
  readonly width: number;
  readonly color?: boolean;
}

/**
 * Uses the terminal's 16 standard colors so that they follow its theme. Styles not listed here use
 * the default color.
 */
const ansiCodes: Partial<Record<TextStyle, readonly [open: string, close: string]>> = {
  heading: ['1;36', '22;39'],
  strong: ['1', '22'],
  emphasis: ['3', '23'],
  muted: ['2', '22'],
  accent: ['36', '39'],
  code: ['33', '39'],
  link: ['4', '24'],
  term: ['35', '39'],
  pass: ['32', '39'],
  fail: ['31', '39'],
  warning: ['33', '39'],
};

/** Renders lines as a string for pagers and pipes, with a newline after each. */
export function renderLines(
  lines: readonly Line[],
  { color = false }: Partial<PrintOptions>,
): string {
  const renderSpan = color ? colorSpan : ({ text }: Span) => text;
  return lines.map((spans) => `${spans.map(renderSpan).join('').trimEnd()}\n`).join('');
}

function colorSpan({ text, as = [] }: Span): string {
  return as.reduce((inner, style) => {
    const [open, close] = ansiCodes[style] ?? [];
    return open && text ? `\u001B[${open}m${inner}\u001B[${close}m` : inner;
  }, text);
}
