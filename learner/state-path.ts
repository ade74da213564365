import { existsSync } from 'node:fs';
import { join } from 'node:path';

/** The workspace subdirectory for everything that the course manages. */
export const stateFolder = '.course';

/** Returns an absolute path under `.course/`. */
export function statePath(dir: string, ...parts: string[]): string {
  return join(dir, stateFolder, ...parts);
}

/** Returns the path of workspace.json, the last file written when a workspace is created. */
export function infoPath(dir: string): string {
  return statePath(dir, 'workspace.json');
}

/** Returns whether `dir` is a complete workspace. A running cluster can recreate a bare `.course/`. */
export function isWorkspace(dir: string): boolean {
  return existsSync(infoPath(dir));
}
