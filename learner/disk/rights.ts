import { accessSync, constants, readdirSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { isWindows, quoteWord, windowsAdvice } from '../../platform/index.ts';

/**
 * The command that lets somebody write to a path again, given for all of `dir`. It may belong to another, as after one
 * `sudo course grade`; without `dir` the command is for the highest folder that does.
 */
export function commandForRights(path: string, dir?: string): string {
  if (isWindows) return windowsAdvice.rights(path);
  const owner = ownerOf(path);
  if (owner === process.geteuid?.()) return `chmod -R u+rwX ${quoteWord(dir ?? path)}`;
  return `sudo chown -R "$(id -un)" ${quoteWord(dir ?? highestOf(path, owner))}`;
}

/** Whether a path lies in a folder of one's own. Nobody must be told to take over another place, such as `/usr`. */
export function isInOwnFolder(path: string): boolean {
  const above = dirname(path);
  return ownerOf(path) === process.geteuid?.() || (above !== path && isInOwnFolder(above));
}

/** Looks below a folder for something that cannot be written to; undefined where all of it can. */
export function findUnwritable(dir: string): string | undefined {
  const names = readdirSync(dir, { recursive: true, encoding: 'utf8' });
  return [dir, ...names.map((name) => join(dir, name))].find((path) => !isWritable(path));
}

function isWritable(path: string): boolean {
  try {
    accessSync(path, constants.W_OK);
    return true;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'ENOENT';
  }
}

/** The owner of a path or, where nothing is yet, of the folder in which it would be. */
function ownerOf(path: string): number | undefined {
  const above = dirname(path);
  try {
    return statSync(path).uid;
  } catch {
    return above === path ? undefined : ownerOf(above);
  }
}

function highestOf(path: string, owner: number | undefined): string {
  const above = dirname(path);
  return above === path || ownerOf(above) !== owner ? path : highestOf(above, owner);
}
