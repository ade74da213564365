// Where git ignores file modes, as on Windows, it commits the launcher as not executable. npm makes
// a bin executable when it links it, which git on Linux and macOS then reports as a change. So the
// course undoes that, after replacing the link with a script that doesn't need the mode.
import { chmodSync, lstatSync, readlinkSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isWindows, quoteShellArg } from '../platform/index.ts';
import { chownRecursive, getOwnerForNewFile } from './disk/owner.ts';
import { readTrackedMode } from './git.ts';
import { launcherFile } from './launcher-script.ts';

/** Returns whether git tracks the workspace's launcher as a file that isn't executable. */
export function isTrackedAsNonExecutable(dir: string): boolean {
  return !isWindows && readTrackedMode(dir, launcherFile) === '100644';
}

/** Gives the launcher the mode that git has for it, and keeps npx's `command` for it working. */
export function restoreLauncherMode(dir: string, command: string): void {
  const launcher = join(dir, launcherFile);
  if (!isExecutable(launcher) || !isTrackedAsNonExecutable(dir)) return;
  replaceLinkWithScript(command);
  chmodSync(launcher, statSync(launcher).mode & ~0o111);
}

/** Replaces a relative link to a JavaScript file with a script that runs it. Ignores other files. */
export function replaceLinkWithScript(path: string): void {
  if (!lstatSync(path).isSymbolicLink()) return;
  const script = `#!/bin/sh\nexec node "$(dirname "$0")"/${quoteShellArg(readlinkSync(path))} "$@"\n`;
  // `replaceFile` would follow the link, and overwrite its target.
  const tempPath = `${path}.${process.pid}`;
  writeFileSync(tempPath, script, { mode: 0o755 });
  chownRecursive(tempPath, getOwnerForNewFile(path));
  renameSync(tempPath, path);
}

export function isExecutable(path: string): boolean {
  return (statSync(path).mode & 0o100) !== 0;
}
