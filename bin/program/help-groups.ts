/** The headings of `course --help`. A command names its own with `.helpGroup()`; the first command of a group gives it its place. */
export const groups = {
  start: 'Start here:',
  learn: 'Read and write:',
  watch: 'Watch your code at work:',
  stuck: 'When a test fails:',
  school: 'At school:',
  workspace: 'Your workspace and your computer:',
  other: 'Other:',
} as const;

/** The headings of `course cluster --help`. */
export const clusterGroups = {
  run: 'Start and stop it:',
  check: 'Check your parts:',
  use: 'Work with it:',
} as const;

/** The headings of `course class --help`. */
export const classGroups = {
  grade: 'Grade:',
  byHand: 'Change by hand:',
  database: 'With a database:',
  results: 'Results:',
} as const;
