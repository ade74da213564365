/**
 * The section headings of `course --help`. A command picks one with `.helpGroup()`, and sections
 * appear in the order of their first command.
 */
export const helpGroups = {
  start: 'Start here:',
  learn: 'Lessons and exercises:',
  watch: 'Watch your code in action:',
  stuck: 'When a test fails:',
  school: 'Classes:',
  workspace: 'Workspace and setup:',
  other: 'Other:',
} as const;

/** The section headings of `course cluster --help`. */
export const clusterGroups = {
  run: 'Start and stop:',
  check: 'Check your components:',
  use: 'Use the cluster:',
} as const;

/** The section headings of `course class --help`. */
export const classGroups = {
  start: 'Start here:',
  manual: 'Change by hand:',
  reports: 'Sheets and reports:',
  database: 'With a database:',
} as const;
