import { isWindows, quoteWindowsWord } from './windows/windows.ts';

/** A text as one word of a shell. It gets quotes only if it needs them, because people read and copy some of these commands. */
export function quoteWord(text: string): string {
  if (isWindows) return quoteWindowsWord(text);
  return /^[\w./:@-]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`;
}
