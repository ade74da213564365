/** True on Windows itself. Inside WSL, the computer is a Linux. */
export const isWindows: boolean = process.platform === 'win32';

/** The way to all that needs Linux. */
export const installWsl =
  'In PowerShell, run: wsl --install. Then open Ubuntu and install Node and the course there.';

/** A word for PowerShell and for the Command Prompt, which knows only double quotes. No path of Windows has such a quote. */
export function quoteWindowsWord(text: string): string {
  return /^[\w.\\/:-]+$/.test(text) ? text : `"${text}"`;
}

/** `C:\code\a.ts` as the path of an address: `/C:/code/a.ts`. */
export function toAddressPath(path: string): string {
  return path.replaceAll('\\', '/').replace(/^(?=\w:)/, '/');
}

/** True for a name that means a device in each folder of Windows, whatever its ending: `con`, `nul.html`. */
export function isDeviceName(name: string): boolean {
  return /^(?:con|prn|aux|nul|com\d|lpt\d)(?:\.|$)/i.test(name);
}
