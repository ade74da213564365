import type { TextStyle } from '../../text/index.ts';
import { isAsciiOnly } from '../terminal.ts';

/** An index into the 256-color palette, and the closest of the 16 basic colors. */
type Color = readonly [palette: number, basic: number];

/** The appearance of one semantic style, such as `heading` or `fail`. */
export interface Style {
  readonly color?: Color;
  readonly background?: Color;
  readonly bold?: boolean;
  readonly italic?: boolean;
  readonly underline?: boolean;
  readonly inverse?: boolean;
}

type StyleMap = Readonly<Record<TextStyle, Style>>;

/**
 * For dark backgrounds. Color is never the only cue: a symbol, word or position conveys the same
 * thing.
 */
const dark: StyleMap = {
  title: { bold: true },
  heading: { color: [75, 12], bold: true },
  strong: { bold: true },
  emphasis: { italic: true },
  muted: { color: [245, 8] },
  accent: { color: [75, 12] },
  term: { color: [183, 13], underline: true },
  link: { color: [75, 12], underline: true },
  code: { color: [222, 11] },
  pass: { color: [114, 10] },
  partial: { color: [222, 11] },
  fail: { color: [210, 9] },
  differs: { bold: true, underline: true },
  warning: { color: [215, 11] },
  note: { color: [75, 12] },
  history: { color: [139, 5] },
  selected: { background: [237, 8] },
  match: { color: [234, 0], background: [222, 11] },
  key: { color: [253, 15], bold: true },
  border: { color: [240, 8] },
  focus: { color: [75, 12] },
  added: { color: [114, 10] },
  removed: { color: [210, 9] },
  keyword: { color: [176, 13] },
  string: { color: [150, 10] },
  number: { color: [215, 11] },
  comment: { color: [244, 8], italic: true },
  type: { color: [80, 14] },
  name: { color: [111, 12] },
};

const light: StyleMap = {
  ...dark,
  heading: { color: [25, 4], bold: true },
  muted: { color: [242, 8] },
  accent: { color: [25, 4] },
  term: { color: [91, 5], underline: true },
  link: { color: [25, 4], underline: true },
  code: { color: [94, 3] },
  pass: { color: [28, 2] },
  partial: { color: [94, 3] },
  fail: { color: [160, 1] },
  warning: { color: [130, 3] },
  note: { color: [25, 4] },
  history: { color: [97, 5] },
  selected: { background: [254, 7] },
  match: { color: [234, 0], background: [222, 11] },
  key: { color: [235, 0], bold: true },
  border: { color: [250, 7] },
  focus: { color: [25, 4] },
  added: { color: [28, 2] },
  removed: { color: [160, 1] },
  keyword: { color: [90, 5] },
  string: { color: [28, 2] },
  number: { color: [130, 3] },
  comment: { color: [243, 8], italic: true },
  type: { color: [30, 6] },
  name: { color: [25, 4] },
};

/**
 * Shows success in blue and failure in orange, which are distinguishable with any type of color
 * blindness, on dark and light backgrounds.
 */
const colorBlindOverrides = {
  pass: { color: [32, 12] },
  added: { color: [32, 12] },
  string: { color: [32, 12] },
  partial: { color: [178, 11] },
  fail: { color: [166, 9], bold: true },
  removed: { color: [166, 9] },
  warning: { color: [166, 9] },
} satisfies Partial<StyleMap>;

/** Uses no color, only bold, italic, underline and inverse. */
const plain: StyleMap = {
  ...(Object.fromEntries(Object.keys(dark).map((meaning) => [meaning, {}])) as StyleMap),
  title: { bold: true },
  heading: { bold: true },
  strong: { bold: true },
  emphasis: { italic: true },
  term: { underline: true },
  link: { underline: true },
  fail: { bold: true },
  differs: { bold: true, underline: true },
  selected: { inverse: true },
  match: { inverse: true },
  key: { bold: true },
  focus: { bold: true },
};

export const themeNames = ['dark', 'light', 'dark-safe', 'light-safe', 'plain'] as const;
export type ThemeName = (typeof themeNames)[number];

/** The `-safe` themes don't rely on telling red from green. */
const stylesByTheme: Readonly<Record<ThemeName, StyleMap>> = {
  dark,
  light,
  'dark-safe': { ...dark, ...colorBlindOverrides },
  'light-safe': { ...light, ...colorBlindOverrides },
  plain,
};

/** The active styles and the terminal's capabilities. */
export interface Theme {
  readonly name: ThemeName;
  readonly depth: 16 | 256;
  readonly styles: StyleMap;
  /**
   * Whether the terminal only supports ASCII, in which case borders and symbols use ASCII
   * fallbacks.
   */
  readonly ascii: boolean;
}

/**
 * Picks a theme based on NO_COLOR, FORCE_COLOR, COURSE_THEME, COLORFGBG, TERM, COURSE_ASCII and the
 * locale.
 */
export function detectTheme(env: Readonly<Record<string, string | undefined>>): Theme {
  const name = detectThemeName(env);
  return {
    name,
    depth: detectColorDepth(env),
    styles: stylesByTheme[name],
    ascii: env.COURSE_ASCII !== '0' && (env.TERM === 'dumb' || isAsciiOnly(env)),
  };
}

function detectThemeName(env: Readonly<Record<string, string | undefined>>): ThemeName {
  if (env.FORCE_COLOR === '0' || env.TERM === 'dumb') return 'plain';
  if (env.NO_COLOR && !env.FORCE_COLOR) return 'plain';
  const background = isLightBackground(env.COLORFGBG) ? 'light' : 'dark';
  if (env.COURSE_THEME === 'safe') return `${background}-safe`;
  return themeNames.find((name) => name === env.COURSE_THEME) ?? background;
}

/**
 * COLORFGBG has the form `foreground;background`, using the basic colors. 7 and 15 are the light
 * ones.
 */
function isLightBackground(colors: string | undefined): boolean {
  const background = colors?.split(';').at(-1);
  return background === '7' || background === '15';
}

function detectColorDepth(env: Readonly<Record<string, string | undefined>>): 16 | 256 {
  if (env.FORCE_COLOR === '1') return 16;
  if (env.FORCE_COLOR === '2' || env.FORCE_COLOR === '3') return 256;
  return env.COLORTERM || env.TERM?.includes('256') || env.TERM_PROGRAM ? 256 : 16;
}
