/** The semantic role of a piece of text, which determines its color. */
export type Tone = 'good' | 'bad' | 'strong' | 'quiet' | 'link' | 'warning';

/** Colors text according to its tone. */
export type Paint = (tone: Tone, text: string) => string;

/** Leaves text uncolored. */
export const plainPaint: Paint = (_, text) => text;

const codes: Record<Tone, readonly [open: number, close: number]> = {
  good: [32, 39],
  bad: [31, 39],
  strong: [1, 22],
  quiet: [2, 22],
  link: [36, 39],
  warning: [33, 39],
};

/** Uses the 16 standard ANSI colors, so that the output follows the terminal's theme. */
export const ansiPaint: Paint = (tone, text) => {
  const [open, close] = codes[tone];
  return `\u001B[${open}m${text}\u001B[${close}m`;
};
