import { isWindows } from '../platform/index.ts';
import { asciiSigns, makePaintedVisible, makeVisible } from '../text/index.ts';

/** What the terminal can do. */
export interface TerminalFacts {
  readonly interactive: boolean;
  readonly columns: number;
  readonly rows: number;
  /** 2, 16, 256 or 16777216. */
  readonly colors: number;
}

/** Looks at the terminal of standard output. */
export function terminalFacts(): TerminalFacts {
  const stream = process.stdout;
  const interactive = Boolean(stream.isTTY);
  const colors = interactive ? 2 ** stream.getColorDepth() : 2;
  return { interactive, columns: stream.columns ?? 80, rows: stream.rows ?? 24, colors };
}

/** Wider lines tire the eye. */
const widestPage = 88;

/** How text for reading is printed: its width in columns, and whether it has colors. */
export function pageStyle(): { readonly width: number; readonly color: boolean } {
  return { width: Math.min(terminalFacts().columns, widestPage), color: wantsColor() };
}

/** Whether to color standard output: NO_COLOR and FORCE_COLOR decide, else whether it is a terminal that knows colors. */
export function wantsColor(): boolean {
  const { env, stdout } = process;
  if (env.NO_COLOR) return false;
  if (env.FORCE_COLOR) return env.FORCE_COLOR !== '0';
  return Boolean(stdout.isTTY) && env.TERM !== 'dumb';
}

/** Prints what a program reads, as it is. Where a person reads it, nothing in it steers the terminal. */
export function printData(text: string): void {
  process.stdout.write(process.stdout.isTTY ? makePaintedVisible(text) : text);
}

/** Prints a value as JSON, in which no text steers a terminal. */
export function printJson(value: unknown): void {
  printData(makeVisible(`${JSON.stringify(value, null, 2)}\n`));
}

/**
 * Prints text for people, with signs that the locale knows. Names, logs and messages in it can come from anybody, so what would
 * steer the terminal becomes visible.
 */
export function printText(text: string, stream: NodeJS.WritableStream = process.stdout): void {
  stream.write(inKnownSigns(makeVisible(text)));
}

/** The same for a text with the course's own colors. */
export function printPainted(text: string): void {
  process.stdout.write(formatPainted(text));
}

/** What `printPainted` writes, for a caller that writes it itself. */
export function formatPainted(text: string): string {
  return inKnownSigns(makePaintedVisible(text));
}

let isCommandNamed = false;

/** Whether a text for people has said to type `npx course`. */
export function hasNamedCommand(): boolean {
  return isCommandNamed;
}

function inKnownSigns(text: string): string {
  isCommandNamed ||= text.includes('npx course');
  return knowsOnlyAscii(process.env) ? asciiSigns(text) : text;
}

/** What COURSE_ASCII says, else a locale that names another encoding than UTF-8; one that is not set says nothing. */
export function knowsOnlyAscii(env: Readonly<Record<string, string | undefined>>): boolean {
  if (env.COURSE_ASCII) return env.COURSE_ASCII !== '0';
  const locale = env.LC_ALL || env.LC_CTYPE || env.LANG || 'UTF-8';
  return !/utf-?8/i.test(locale);
}

/** Whether the user has said that a screen reader reads the terminal. */
export function isScreenReader(env: Readonly<Record<string, string | undefined>>): boolean {
  return env.ACCESSIBLE === '1' || env.INK_SCREEN_READER === 'true';
}

/** The program that shows a long text page by page. */
export const pager: string = isWindows ? 'more' : 'less';
