import type { Line, Span } from './line.ts';
import type { Meaning } from './meaning.ts';

/** How text for reading is printed. */
export interface PageStyle {
  /** Columns. */
  readonly width: number;
  readonly color?: boolean;
}

/** The terminal's own sixteen colors, so that they follow its theme; what is not here has the color of all text. */
const codes: Partial<Record<Meaning, readonly [open: string, close: string]>> = {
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

/** Lines as text for pagers and pipes, each with its line end. */
export function printLines(lines: readonly Line[], { color = false }: Partial<PageStyle>): string {
  const print = color ? colorSpan : ({ text }: Span) => text;
  return lines.map((spans) => `${spans.map(print).join('').trimEnd()}\n`).join('');
}

function colorSpan({ text, as = [] }: Span): string {
  return as.reduce((inner, meaning) => {
    const [open, close] = codes[meaning] ?? [];
    return open && text ? `\u001B[${open}m${inner}\u001B[${close}m` : inner;
  }, text);
}
