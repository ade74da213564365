// Advice for Windows users, in place of the Linux and macOS commands.
import { quoteWindowsArg } from './windows.ts';

export const windowsAdvice = {
  editor: 'Set your editor with setx EDITOR code, then open a new terminal.',
  temporaryFolder: 'free up some space, or set TEMP to another directory',
  lockedFile: 'Close any programs that have it open, or choose a directory that you own',
  permissions: (path: string): string =>
    `close any programs that have it open, or run: attrib -r ${quoteWindowsArg(path)}`,
} as const;

/** The result that `doctor` shows on Windows in place of all its cluster checks. */
export const windowsClusterFinding = {
  name: 'cluster',
  state: 'note',
  found: 'requires WSL. Lessons, exercises, debug and hand-in work without it',
} as const;
