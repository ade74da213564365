import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { readIfExists } from './disk/try-read.ts';
import { launcherFile } from './launcher-script.ts';
import {
  defaultWorkspace,
  isWorkspace,
  listAncestorDirs,
  type WorkspaceSearch,
} from './workspace.ts';
import { packageDescription } from './workspace-files.ts';

/**
 * Finds a workspace that lacks the git-ignored `.course/` (progress and types), after `git clone` or
 * `git clean -x`. Checks the `--workspace` directory if given, and otherwise the nearest
 * ancestor and then `./my-cluster`. Returns null if there is none.
 */
export function findClonedWorkspace({ from, flag }: WorkspaceSearch): string | null {
  const dir = flag === undefined ? findWorkspaceDir(from) : resolve(from, flag);
  return dir !== undefined && hasWorkspaceFiles(dir) && !isWorkspace(dir) ? dir : null;
}

/** Returns the directory of the workspace that's meant in `from`. A clone may still lack `.course/`. */
export function findWorkspaceDir(from: string): string | undefined {
  const candidates = [...listAncestorDirs(from), join(from, defaultWorkspace)];
  return candidates.find(isWorkspace) ?? candidates.find(hasWorkspaceFiles);
}

/** Recognizes a workspace by its launcher, or an older one by the description in package.json. */
export function hasWorkspaceFiles(dir: string): boolean {
  if (existsSync(join(dir, launcherFile))) return true;
  const text = readIfExists(join(dir, 'package.json')) ?? '';
  return text.includes(JSON.stringify(packageDescription));
}
