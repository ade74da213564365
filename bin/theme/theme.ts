import { isLight, type Rgb } from './contrast.ts';
import { createStyles, type PaletteName, plainStyles, type StyleMap } from './styles.ts';

type Environment = Readonly<Record<string, string | undefined>>;

/** The active styles and the terminal's capabilities. */
export interface Theme {
  readonly name: PaletteName | 'plain';
  readonly depth: 16 | 256;
  readonly styles: StyleMap;
  /** Colors are adjusted until they're readable on this background. */
  readonly background?: Rgb | undefined;
  /** Whether borders and symbols use ASCII fallbacks. */
  readonly ascii: boolean;
}

/** For a theme that the user chose: One Dark and Solarized Light, which are harder than most. */
const assumedBackgrounds: Record<string, Rgb> = { dark: [40, 44, 52], light: [253, 246, 227] };

/** Picks a theme from the user's settings, or else from the background that the terminal reported. */
export function detectTheme(env: Environment, reported?: Rgb): Theme {
  const depth = detectColorDepth(env);
  const ascii = env.COURSE_ASCII !== '0' && (env.TERM === 'dumb' || isAsciiOnly(env));
  if (isPlain(env)) return { name: 'plain', depth, ascii, styles: plainStyles };
  const [, chosen, safe] = /^(dark|light)?-?(safe)?$/.exec(env.COURSE_THEME ?? '') ?? [];
  const known = chosen ? assumedBackgrounds[chosen] : reported;
  const name = known ? (isLight(known) ? 'light' : 'dark') : 'neutral';
  const styles = createStyles(name, safe !== undefined);
  return { name, depth, ascii, styles, background: known ?? guessBackground(env) };
}

function isPlain(env: Environment): boolean {
  if (env.FORCE_COLOR === '0' || env.COURSE_THEME === 'plain') return true;
  return (Boolean(env.NO_COLOR) || env.TERM === 'dumb') && !env.FORCE_COLOR;
}

/**
 * COLORFGBG ends with the background's basic color, of which 7 and 15 are light. It goes stale in
 * tmux and when the user switches themes, so it only adjusts the neutral palette, which suits black.
 */
function guessBackground(env: Environment): Rgb | undefined {
  return /;(7|15)$/.test(env.COLORFGBG ?? '') ? [255, 255, 255] : undefined;
}

function detectColorDepth(env: Environment): 16 | 256 {
  if (env.FORCE_COLOR === '1') return 16;
  if (env.FORCE_COLOR === '2' || env.FORCE_COLOR === '3') return 256;
  return env.COLORTERM || env.TERM?.includes('256') || env.TERM_PROGRAM ? 256 : 16;
}

/**
 * Returns whether output must be ASCII: COURSE_ASCII decides if it's set, and otherwise a non-UTF-8
 * locale does. An unset locale counts as UTF-8.
 */
export function isAsciiOnly(env: Environment): boolean {
  if (env.COURSE_ASCII) return env.COURSE_ASCII !== '0';
  const locale = env.LC_ALL || env.LC_CTYPE || env.LANG || 'UTF-8';
  return !/utf-?8/i.test(locale);
}
