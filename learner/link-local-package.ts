import { existsSync, lstatSync, realpathSync, symlinkSync, unlinkSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { isWindows } from '../platform/index.ts';
import { chownRecursive, ensureOwnedDir, getOwnerForNewFile } from './disk/owner.ts';
import { isExecutable, replaceLinkWithScript, restoreLauncherMode } from './launcher-mode.ts';
import { kitFile, launcherFile, localPackageDir } from './launcher-script.ts';
import { dependsOnLocalPackage, readManifest } from './package-json.ts';

/** Links `.course-bin/` into node_modules, as `npm install` would. Never throws. */
export function linkLocalPackage(dir: string): void {
  try {
    const manifest = readManifest(dir);
    const modules = join(dir, 'node_modules');
    if (!manifest || !dependsOnLocalPackage(manifest) || !existsSync(join(dir, kitFile))) return;
    // A node_modules that is itself a link belongs to another project.
    if (lstatSync(modules, { throwIfNoEntry: false })?.isSymbolicLink()) return;
    link(join(dir, localPackageDir), join(modules, 'course'));
    const command = join(modules, '.bin', 'course');
    if (isWindows) return;
    if (!existsSync(command)) link(join(dir, launcherFile), command);
    if (!isExecutable(command)) replaceLinkWithScript(command);
    // `npm install` changes the mode too, and some versions of npx use this command, not their cache.
    const { npm_command, PATH = '' } = process.env;
    if (npm_command === 'exec' && !PATH.includes('_npx')) restoreLauncherMode(dir, command);
  } catch {
    // For example, the file system has no links. `course doctor` says what to do.
  }
}

/** Replaces a link that leads elsewhere, such as to pnpm's copy of an older kit. */
function link(target: string, path: string): void {
  const existing = lstatSync(path, { throwIfNoEntry: false });
  const parent = dirname(path);
  if (existing && !existing.isSymbolicLink()) return;
  if (existsSync(path) && realpathSync(path) === realpathSync(target)) return;
  if (existing) unlinkSync(path);
  ensureOwnedDir(parent);
  symlinkSync(relative(parent, target), path, 'junction');
  chownRecursive(path, getOwnerForNewFile(path));
}
