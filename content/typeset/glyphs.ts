/** The characters used to draw headings, lists, quotes and tables. */
interface Glyphs {
  /**
   * Underlines for headings of level 1, level 2, and level 3 or deeper. An empty string means no
   * underline.
   */
  readonly underlines: readonly [string, string, string];
  readonly rule: string;
  readonly bullet: string;
  /** The prefix before a checkbox. */
  readonly checkboxPrefix: string;
  readonly quote: string;
  readonly callout: string;
  readonly code: string;
  /** The separator between table columns. `junction` is where the header rule crosses it. */
  readonly gap: string;
  readonly junction: string;
}

/** Glyphs for the terminal UI. */
export const screenGlyphs: Glyphs = {
  underlines: ['═', '─', ''],
  rule: '─',
  bullet: '•',
  checkboxPrefix: '',
  quote: '│ ',
  callout: '┃ ',
  code: '│ ',
  gap: ' │ ',
  junction: '─┼─',
};

/** ASCII glyphs for printed output, which work in any pager, printer or search. */
export const printGlyphs: Glyphs = {
  underlines: ['=', '-', '~'],
  rule: '-',
  bullet: '-',
  checkboxPrefix: '- ',
  quote: '| ',
  callout: '| ',
  code: '    ',
  gap: '  ',
  junction: '  ',
};
