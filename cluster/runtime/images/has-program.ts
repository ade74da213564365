import { accessSync, constants, readdirSync } from 'node:fs';
import { join } from 'node:path';

const systemFolders = [
  '/usr/local/sbin',
  '/usr/local/bin',
  '/usr/sbin',
  '/usr/bin',
  '/sbin',
  '/bin',
];
// Debian and Homebrew install each PostgreSQL version in its own directory.
const debianVersions = '/usr/lib/postgresql';
const homebrewVersions = ['/opt/homebrew/opt', '/usr/local/opt'];

/** Returns the directories in which isolated containers find host programs. */
export function isolatedSearchPath(): string[] {
  return [...systemFolders, ...listVersions(debianVersions, '')];
}

/**
 * Returns the search path for containers without isolation, which see everything that the user has
 * installed.
 */
export function hostSearchPath(): string[] {
  const userPath = (process.env.PATH ?? '').split(':').filter((each) => each.startsWith('/'));
  const versions = homebrewVersions.flatMap((folder) => listVersions(folder, 'postgresql'));
  return [...new Set([...userPath, '/opt/homebrew/bin', ...isolatedSearchPath(), ...versions])];
}

/** Returns a program's path in the first directory that contains it. */
export function locateProgram(name: string, folders: readonly string[]): string | undefined {
  return folders.map((folder) => join(folder, name)).find(canRun);
}

/** Returns whether containers can find a program on the host. */
export function hasProgram(
  name: string,
  folders: readonly string[] = isolatedSearchPath(),
): boolean {
  return locateProgram(name, folders) !== undefined;
}

/** Returns whether the current user can execute a file. */
export function canRun(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

function listVersions(folder: string, prefix: string): string[] {
  try {
    const versions = readdirSync(folder).filter((each) => each.startsWith(prefix));
    return versions.map((each) => join(folder, each, 'bin'));
  } catch {
    return [];
  }
}
