/** True on native Windows. WSL counts as Linux. */
export const isWindows: boolean = process.platform === 'win32';

/**
 * Quotes an argument for both PowerShell and the Command Prompt, which only supports double quotes.
 * Windows paths can't contain them, so nothing needs escaping.
 */
export function quoteWindowsArg(text: string): string {
  return /^[\w.\\/:-]+$/.test(text) ? text : `"${text}"`;
}

/** Converts a path to a URL path: `C:\code\a.ts` becomes `/C:/code/a.ts`. */
export function toUrlPath(path: string): string {
  return path.replaceAll('\\', '/').replace(/^(?=\w:)/, '/');
}

/**
 * Returns whether Windows reserves the name for a device, in any directory and with any extension,
 * such as `con` or `nul.html`.
 */
export function isDeviceName(name: string): boolean {
  return /^(?:con|prn|aux|nul|com\d|lpt\d)(?:\.|$)/i.test(name);
}
