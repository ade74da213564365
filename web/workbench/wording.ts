/** The workbench's messages. Like the terminal UI's, they're only in English. */
export const workbenchMessages = {
  editor: 'the editor',
  editorName: (file: string) => `Your code, ${file}. Escape leaves the editor.`,
  types: {
    waiting: '',
    loading: 'Loading types',
    on: 'Type checking is on',
    off: 'Type checking is off. Reload to try again.',
  },
  terminal: 'Keyboard input for the course. Its output is under the heading “The screen as text”.',
  storageName: 'this browser',
  noShell: 'This key needs the installed course. See “Install” at the top.',
  notGraded: 'Only the installed course can grade this exercise.',
  pausedAfterCrash:
    'The page crashed. Is a loop using up memory? Press Ctrl+S to grade your file again.',
  log: 'the browser console',
  saved: 'Saved',
  typing: 'Saves when you pause',
  needsInstall: (feature: string) => `${feature} needs the installed course`,
  seeInstall: 'See “Install” at the top of the page.',
  closed: 'The course is closed. Click or press Enter to reopen it.',
  crashed: (reason: string) =>
    `The course stopped because of an internal error: ${reason}\r\n Click or press Enter to reopen it.`,
  unknownAddress: (address: string) => `There is nothing at #${address}.`,
  notLoaded:
    'The course could not start because a file failed to load. Check your connection and reload the page. If the site was just updated, hold Shift while you reload. Your work is safe. Failed to load:',
  notRun:
    'The course could not start because this browser could not run its script. Reload the page. If that does not help, use a recent version of Chrome, Edge or Firefox. Your work is safe.',
  notStarted: (reason: string) =>
    `The course could not start. Reload the page, holding Shift if the site was just updated. Your work is safe. Cause: ${reason}`,
} as const;
