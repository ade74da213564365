/** The packages that provide a program: on Debian and Ubuntu, and on Homebrew if there is one. */
export interface Packages {
  readonly apt: string;
  readonly brew?: string;
}

/** Returns the shell command that installs a program on this host. */
export function formatInstallCommand(
  { apt, brew }: Packages,
  platform: string = process.platform,
): string {
  if (platform !== 'darwin') return `sudo apt install ${apt}`;
  return brew ? `brew install ${brew}` : `sudo apt install ${apt} (Linux only)`;
}
