/** With what the parts of a text are drawn. */
interface Signs {
  /** Below headings of the first, the second and every deeper level; an empty one draws nothing. */
  readonly underlines: readonly [string, string, string];
  readonly rule: string;
  readonly bullet: string;
  /** Stands before a check box. */
  readonly box: string;
  readonly quote: string;
  readonly callout: string;
  readonly code: string;
  /** Between the columns of a table, and where its rule crosses that. */
  readonly gap: string;
  readonly crossing: string;
}

/** For the screens of the terminal UI. */
export const screenSigns: Signs = {
  underlines: ['═', '─', ''],
  rule: '─',
  bullet: '•',
  box: '',
  quote: '│ ',
  callout: '┃ ',
  code: '│ ',
  gap: ' │ ',
  crossing: '─┼─',
};

/** For printed text: letters that every pager, printer and search knows. */
export const printedSigns: Signs = {
  underlines: ['=', '-', '~'],
  rule: '-',
  bullet: '-',
  box: '- ',
  quote: '| ',
  callout: '| ',
  code: '    ',
  gap: '  ',
  crossing: '  ',
};
