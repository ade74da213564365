// What people are told to type on Windows, in place of the commands of Linux and macOS.
import { installWsl, quoteWindowsWord } from './windows.ts';

export const windowsAdvice = {
  editor: 'Set your editor with setx EDITOR code, then open a new terminal.',
  temporaryFolder: 'free up some space, or set TEMP to another directory',
  heldFile: 'Close any programs that have it open, or choose a directory that you own',
  rights: (path: string): string =>
    `close any programs that have it open, or run: attrib -r ${quoteWindowsWord(path)}`,
} as const;

/** What `doctor` says in place of all that it finds out about the cluster. */
export const clusterFinding = {
  name: 'cluster',
  state: 'note',
  found: 'requires WSL. Lessons, exercises, debug and hand-in work without it',
  advice: installWsl,
} as const;
