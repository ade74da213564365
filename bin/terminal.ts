import type { Paint } from '../grader/index.ts';
import { isWindows } from '../platform/index.ts';
import {
  escapeControlChars,
  escapeControlCharsExceptColors,
  type PrintOptions,
  symbolsToAscii,
} from '../text/index.ts';
import { paintText } from './theme/paint-text.ts';
import { detectTheme, isAsciiOnly } from './theme/theme.ts';

/** The terminal's size and capabilities. */
export interface TerminalInfo {
  readonly interactive: boolean;
  readonly columns: number;
  readonly rows: number;
  /** 2, 16, 256 or 16777216. */
  readonly colors: number;
}

/** Inspects the terminal attached to stdout. */
export function getTerminalInfo(): TerminalInfo {
  const stream = process.stdout;
  const interactive = Boolean(stream.isTTY);
  const colors = interactive ? 2 ** stream.getColorDepth() : 2;
  return { interactive, columns: stream.columns ?? 80, rows: stream.rows ?? 24, colors };
}

/** The escape sequence that erases a progress line. */
export const clearLine = '\r\u001B[2K';

/** Longer lines are tiring to read. */
const maxPageColumns = 88;

/**
 * Returns the width and the colors for printing prose. Commands never ask the terminal for its
 * background: they'd have to wait for the reply, and would consume keys meant for a shell or pager.
 */
export function getPageStyle(): PrintOptions {
  const width = Math.min(getTerminalInfo().columns, maxPageColumns);
  const theme = detectTheme(process.env);
  if (!shouldUseColor() || theme.name === 'plain') return { width };
  return { width, color: (text, styles) => paintText(text, styles, theme) };
}

const toneStyles = {
  good: 'pass',
  bad: 'fail',
  strong: 'strong',
  quiet: 'muted',
  link: 'accent',
  warning: 'warning',
} as const;

/** Returns the function that colors verdicts, lists and diffs on stdout. */
export function getPaint(): Paint {
  const { color } = getPageStyle();
  return (tone, text) => color?.(text, [toneStyles[tone]]) ?? text;
}

/**
 * Returns whether to color stdout. NO_COLOR and FORCE_COLOR take precedence over terminal
 * detection.
 */
function shouldUseColor(): boolean {
  const { env, stdout } = process;
  if (env.NO_COLOR) return false;
  if (env.FORCE_COLOR) return env.FORCE_COLOR !== '0';
  return Boolean(stdout.isTTY) && env.TERM !== 'dumb';
}

/**
 * Prints machine-readable output verbatim. On a terminal, escapes any control sequences other than
 * colors.
 */
export function printData(text: string): void {
  process.stdout.write(process.stdout.isTTY ? escapeControlCharsExceptColors(text) : text);
}

/** Prints a value as JSON, with terminal control characters escaped. */
export function printJson(value: unknown): void {
  printData(escapeControlChars(`${JSON.stringify(value, null, 2)}\n`));
}

/**
 * Prints human-readable text, using only symbols that the locale supports. Escapes control
 * characters, because the text may contain untrusted names, logs and messages.
 */
export function printText(text: string, stream: NodeJS.WritableStream = process.stdout): void {
  stream.write(adaptToLocale(escapeControlChars(text)));
}

/** Like `printText`, but preserves the course's own color codes. */
export function printColored(text: string): void {
  process.stdout.write(formatColored(text));
}

/** Returns the text that `printColored` would write. */
export function formatColored(text: string): string {
  return adaptToLocale(escapeControlCharsExceptColors(text));
}

let mentionedNpxCourse = false;

/** Returns whether any output so far has told the user to run `npx course`. */
export function hasMentionedNpxCourse(): boolean {
  return mentionedNpxCourse;
}

function adaptToLocale(text: string): string {
  // After `cd ... &&`, the command runs in a directory where it works.
  mentionedNpxCourse ||= /(?<!&&\s)npx course/.test(text);
  return isAsciiOnly(process.env) ? symbolsToAscii(text) : text;
}

/** Returns whether the user has enabled screen reader mode. */
export function isScreenReader(env: Readonly<Record<string, string | undefined>>): boolean {
  return env.ACCESSIBLE === '1' || env.INK_SCREEN_READER === 'true';
}

/** The pager to suggest in examples. */
export const pager: string = isWindows ? 'more' : 'less';
