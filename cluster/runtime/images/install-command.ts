/** The package that brings a program, on Debian and Ubuntu, and with Homebrew if macOS can have it. */
export interface Packages {
  readonly apt: string;
  readonly brew?: string;
}

/** What to type on this computer to get a program. */
export function installCommand(
  { apt, brew }: Packages,
  platform: string = process.platform,
): string {
  if (platform !== 'darwin') return `sudo apt install ${apt}`;
  return brew ? `brew install ${brew}` : `sudo apt install ${apt} (Linux only)`;
}
