import { existsSync, realpathSync } from 'node:fs';
import { resolve } from 'node:path';
import { quoteShellArg } from '../../../platform/index.ts';

/** On Linux, this runs our Node.js executable even after it has been deleted. */
const runningExecutable = `/proc/${process.pid}/exe`;

/** Returns the path of the running Node.js executable. Throws if it no longer exists. */
export function findNodeExecutable(): string {
  if (existsSync(process.execPath)) return realpathSync(process.execPath);
  throw new Error(describeMissing('executable', process.execPath));
}

/** Like `findNodeExecutable`, but the result only has to be run, not mounted. */
export function findRunnableNode(): string {
  if (existsSync(process.execPath) || !existsSync(runningExecutable)) return findNodeExecutable();
  // Throws if the executable's libraries were deleted with it.
  listNodeLibraries([]);
  return runningExecutable;
}

/** Returns a script that makes the same choice each time it runs, and passes on its arguments. */
export function formatNodeLauncher(): string {
  return `#!/bin/sh
[ -x ${quoteShellArg(process.execPath)} ] && exec ${quoteShellArg(process.execPath)} "$@"
${runningExecutable} --version >/dev/null 2>&1 && exec ${runningExecutable} "$@"
echo ${quoteShellArg(describeMissing('executable', process.execPath))} >&2
exit 127
`;
}

function describeMissing(kind: 'executable' | 'library', path: string): string {
  return `The Node.js ${kind} ${path} no longer exists, probably because of an upgrade. Restart the cluster: npx course cluster down && npx course cluster up`;
}

let sharedLibraries: readonly string[] | undefined;

/**
 * Lists the shared libraries that Node.js loaded from outside these directories. The conda and
 * Linuxbrew builds ship their own. Throws if one no longer exists.
 */
export function listNodeLibraries(folders: readonly string[]): string[] {
  sharedLibraries ??= readSharedObjects();
  const libraries = sharedLibraries.filter((path) => !isInside(path, folders));
  const missing = libraries.find((path) => !existsSync(path));
  if (missing) throw new Error(describeMissing('library', missing));
  return libraries;
}

/** Returns whether a path is in any of these directories. */
export function isInside(path: string, folders: readonly string[]): boolean {
  return folders.some((folder) => path.startsWith(`${folder}/`));
}

function readSharedObjects(): string[] {
  // Otherwise the report does a DNS lookup for every open connection.
  Object.assign(process.report, { excludeNetwork: true });
  const { sharedObjects } = process.report.getReport() as { sharedObjects: string[] };
  const libraries = sharedObjects.filter((path) => /^\/.*\.so(\.|$)/.test(path));
  return [...new Set(libraries.map((path) => resolve(path)))];
}
