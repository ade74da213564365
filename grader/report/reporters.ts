/** The output formats of `course grade`. */
export const reporters = [
  'text',
  'json',
  'lines',
  'junit',
  'gradescope',
  'exercism',
  'github',
] as const;

export type Reporter = (typeof reporters)[number];
