/** The headings of `course --help`. A command names its own with `.helpGroup()`; the first command of a group gives it its place. */
export const groups = {
  start: 'Start here:',
  learn: 'Lessons and exercises:',
  watch: 'Watch your code in action:',
  stuck: 'When a test fails:',
  school: 'Classes:',
  workspace: 'Workspace and setup:',
  other: 'Other:',
} as const;

/** The headings of `course cluster --help`. */
export const clusterGroups = {
  run: 'Start and stop:',
  check: 'Check your components:',
  use: 'Use the cluster:',
} as const;

/** The headings of `course class --help`. */
export const classGroups = {
  grade: 'Grade:',
  byHand: 'Change by hand:',
  database: 'With a database:',
  results: 'Results:',
} as const;
