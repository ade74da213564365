import type { Line, Span } from '../../../text/index.ts';
import { toAscii } from '../../../text/index.ts';
import { paintText } from '../../theme/paint-text.ts';
import type { Theme } from '../../theme/theme.ts';

/** Renders a line as a string with ANSI escape codes for its styles and links. */
export function paintLine(spans: Line, theme: Theme): string {
  return spans.map((part) => paintSpan(part, theme)).join('');
}

function paintSpan(part: Span, theme: Theme): string {
  const sanitized = removeControlCharacters(part.text);
  const text = theme.ascii ? toAscii(sanitized) : sanitized;
  const painted = part.as ? paintText(text, part.as, theme) : text;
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
