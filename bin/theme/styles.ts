import type { TextStyle } from '../../text/index.ts';

/**
 * An index into the 256-color palette, and one of the 16 basic colors. Without the second, a
 * 16-color terminal uses its default color.
 */
export type Color = readonly [palette: number, basic?: number];

/** The appearance of one semantic style, such as `heading` or `fail`. */
export interface Style {
  readonly color?: Color;
  readonly background?: Color;
  readonly bold?: boolean;
  readonly italic?: boolean;
  readonly underline?: boolean;
  readonly inverse?: boolean;
}

export type StyleMap = Readonly<Partial<Record<TextStyle, Style>>>;

/** `neutral` is for an unknown background. Its mid-tones are readable on both black and white. */
export type PaletteName = 'dark' | 'light' | 'neutral';

/** The basic yellow and cyan are too faint on white, and "bright black" is Solarized's background. */
const colors = {
  blue: { dark: [75, 12], light: [25, 4], neutral: [32, 12] },
  cyan: { dark: [80, 14], light: [23, 4], neutral: [67] },
  green: { dark: [114, 10], light: [28, 2], neutral: [64, 2] },
  yellow: { dark: [222, 11], light: [94, 5], neutral: [166, 13] },
  orange: { dark: [215, 11], light: [130, 1], neutral: [166, 9] },
  red: { dark: [210, 9], light: [160, 1], neutral: [196, 9] },
  purple: { dark: [183, 13], light: [91, 5], neutral: [134, 13] },
  gray: { dark: [245, 7], light: [242, 8], neutral: [244] },
  border: { dark: [240, 8], light: [247, 8], neutral: [244] },
  selection: { dark: [237], light: [254], neutral: [237] },
  selectedText: { dark: [253], light: [235], neutral: [253] },
} satisfies Record<string, Record<PaletteName, Color>>;

/** Uses no color, only bold, italic, underline and inverse. */
export const plainStyles: StyleMap = {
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

/**
 * Color is never the only cue: a symbol, word or position conveys the same thing. With `isSafe`,
 * success is blue and failure is orange, which differ with any type of color blindness.
 */
export function createStyles(palette: PaletteName, isSafe: boolean): Required<StyleMap> {
  const use = (name: keyof typeof colors): Style => ({ color: colors[name][palette] });
  const good = use(isSafe ? 'blue' : 'green');
  const bad: Style = isSafe ? { color: colors.orange.neutral } : use('red');
  return {
    title: { bold: true },
    heading: { ...use('blue'), bold: true },
    strong: { bold: true },
    emphasis: { italic: true },
    muted: use('gray'),
    accent: use('blue'),
    term: { ...use('purple'), underline: true },
    link: { ...use('blue'), underline: true },
    code: use('yellow'),
    pass: good,
    partial: use('yellow'),
    fail: isSafe ? { ...bad, bold: true } : bad,
    differs: { bold: true, underline: true },
    warning: use('orange'),
    note: use('blue'),
    history: use('purple'),
    selected: { ...use('selectedText'), background: colors.selection[palette] },
    match: { color: [234, 0], background: [222, 11] },
    key: { bold: true },
    border: use('border'),
    focus: use('blue'),
    added: good,
    removed: bad,
    keyword: use('purple'),
    string: good,
    number: use('orange'),
    comment: { ...use('gray'), italic: true },
    type: use('cyan'),
    name: use('blue'),
  };
}
