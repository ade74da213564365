import type { Line, PrintOptions } from '../../text/index.ts';
import type { Wording } from '../wording.ts';
import { printGlyphs, screenGlyphs } from './glyphs.ts';

/** Controls how Markdown blocks are laid out for a terminal. */
export interface TypesetOptions {
  readonly width: number;
  /** The width available to commands, which may exceed the text width. */
  readonly commandWidth?: number;
  /**
   * The syntax highlighter, or null until it has loaded. It returns null for an unknown language.
   */
  readonly highlight?: ((code: string, language: string) => readonly Line[] | null) | null;
  /** Keeps the backticks around inline code, for output without color. */
  readonly showBackticks?: boolean;
  /** Screen reader mode, which replaces drawings with text. */
  readonly screenReader?: boolean;
  /**
   * Print mode, for pagers and pipes, where text gets copied and nothing is clickable. Links show
   * their URLs, and code isn't wrapped.
   */
  readonly printed?: boolean;
  /** Returns the command that changes to the workspace in a second terminal. */
  readonly cd?: () => string;
  /** Set only for translated text. */
  readonly wording?: Wording | undefined;
}

/** Returns the options for output to a pager or pipe. */
export function createPrintOptions(
  { width, color }: PrintOptions,
  wording?: Wording,
): TypesetOptions {
  return { width, showBackticks: !color, printed: true, wording };
}

export function getGlyphs({ printed }: TypesetOptions) {
  return printed ? printGlyphs : screenGlyphs;
}

/** Reduces the width by `columns`, for nested content. */
export function reduceWidth(options: TypesetOptions, columns: number): TypesetOptions {
  return { ...options, width: Math.max(8, options.width - columns) };
}
