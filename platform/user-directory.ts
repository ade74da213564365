import { statSync } from 'node:fs';
import { homedir } from 'node:os';
import { isAbsolute, join } from 'node:path';
import { isWindows } from './windows/windows.ts';

const places = {
  data: ['XDG_DATA_HOME', join('.local', 'share')],
  state: ['XDG_STATE_HOME', join('.local', 'state')],
} as const;

/**
 * Where the course can keep things of this person outside of their workspaces. Undefined without a home folder, and for root in
 * that of somebody else, as with `sudo`: that person could not write there any more.
 */
export function personalFolder(kind: keyof typeof places): string | undefined {
  const [variable, usual] = places[kind];
  const named = process.env[variable];
  if (named && isAbsolute(named)) return join(named, 'course');
  const home = homedir();
  const isOwn = isWindows || statSync(home, { throwIfNoEntry: false })?.uid === process.geteuid?.();
  return isOwn ? join(home, usual, 'course') : undefined;
}
