import { isWindows, quoteWindowsArg } from './windows/windows.ts';

/**
 * Quotes a string as a single shell argument, but only if necessary, because users read and copy
 * some of these commands.
 */
export function quoteShellArg(text: string): string {
  if (isWindows) return quoteWindowsArg(text);
  return /^[\w./:@-]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`;
}
