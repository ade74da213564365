import type { Line, Span, TextStyle } from '../../../text/index.ts';
import { toAscii } from '../../../text/index.ts';
import type { Style, Theme } from '../theme.ts';

/** Renders a line as a string with ANSI escape codes for its styles and links. */
export function paintLine(spans: Line, theme: Theme): string {
  return spans.map((part) => paintSpan(part, theme)).join('');
}

function paintSpan(part: Span, theme: Theme): string {
  const codes = part.as ? styleCodes(part.as, theme) : '';
  const sanitized = removeControlCharacters(part.text);
  const text = theme.ascii ? toAscii(sanitized) : sanitized;
  const painted = codes ? `\u001b[${codes}m${text}\u001b[0m` : text;
  return part.href ? linkText(painted, part.href) : painted;
}

/** Wraps text in a terminal hyperlink (OSC 8). */
export function linkText(text: string, href: string): string {
  return `\u001b]8;;${removeControlCharacters(href)}\u0007${text}\u001b]8;;\u0007`;
}

/** Matches control characters and bidirectional text marks. */
const controlCharacters =
  // biome-ignore lint/suspicious/noControlCharactersInRegex: the pattern strips control characters
  /[\u0000-\u001f\u007f-\u009f\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069\ufeff]/g;

/**
 * Sanitizes untrusted text, such as learner output or an error message, so that it can't control
 * the terminal.
 */
export function removeControlCharacters(text: string): string {
  return text.replace(controlCharacters, '');
}

function styleCodes(meanings: readonly TextStyle[], theme: Theme): string {
  const style: Style = Object.assign({}, ...meanings.map((meaning) => theme.styles[meaning]));
  return [
    style.bold ? '1' : '',
    style.italic ? '3' : '',
    style.underline ? '4' : '',
    style.inverse ? '7' : '',
    style.color ? colorCode(style.color, theme.depth, 38) : '',
    style.background ? colorCode(style.background, theme.depth, 48) : '',
  ]
    .filter(Boolean)
    .join(';');
}

/** `layer` is 38 for the foreground and 48 for the background. */
function colorCode(color: readonly [number, number], depth: 16 | 256, layer: 38 | 48): string {
  const [palette, basic] = color;
  if (depth === 256) return `${layer};5;${palette}`;
  const base = layer === 38 ? 30 : 40;
  return String(basic < 8 ? base + basic : base + 60 + basic - 8);
}
