import { createHash } from 'node:crypto';
import { existsSync, lstatSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { isWindows } from '../platform/index.ts';
import { isExecutable, restoreLauncherMode } from './launcher-mode.ts';

/**
 * Removes this workspace's entry from npx's cache if it's wrong. npx links a directory's bin once
 * and never checks it again, so a launcher that was missing or has moved stays "not found".
 * Otherwise, undoes the change that npx made to the launcher's mode, if git would report it.
 */
export function repairNpxCache(dir: string): void {
  try {
    const hash = createHash('sha512').update(realpathSync(dir)).digest('hex').slice(0, 16);
    const entry = join(getNpmCacheDir(), '_npx', hash);
    if (!existsSync(entry)) return;
    const { bin } = JSON.parse(readFileSync(join(dir, 'package.json'), 'utf8'));
    const command = join(entry, 'node_modules', '.bin', 'course');
    if (isLinked(command, join(dir, bin.course))) restoreLauncherMode(dir, command);
    else rmSync(entry, { recursive: true });
  } catch {
    // There's no npx to help: this is a browser, or package.json doesn't declare the bin.
  }
}

function isLinked(link: string, launcher: string): boolean {
  if (!existsSync(link)) return false;
  // A script in place of the link, such as Windows's batch file, may be running right now.
  if (isWindows || !lstatSync(link).isSymbolicLink()) return true;
  return realpathSync(link) === realpathSync(launcher) && isExecutable(link);
}

function getNpmCacheDir(): string {
  const { npm_config_cache, NPM_CONFIG_CACHE, LOCALAPPDATA = homedir() } = process.env;
  const standard = isWindows ? join(LOCALAPPDATA, 'npm-cache') : join(homedir(), '.npm');
  return npm_config_cache ?? NPM_CONFIG_CACHE ?? standard;
}
