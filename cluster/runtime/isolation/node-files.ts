import { existsSync, realpathSync } from 'node:fs';
import { resolve } from 'node:path';

/** Returns the path of the running Node.js executable. Throws if it no longer exists. */
export function findNodeExecutable(): string {
  if (existsSync(process.execPath)) return realpathSync(process.execPath);
  throw new Error(
    `The Node.js executable ${process.execPath} no longer exists, probably because of an upgrade. Restart the cluster: npx course cluster down && npx course cluster up`,
  );
}

let sharedLibraries: readonly string[] | undefined;

/**
 * Lists the shared libraries that Node.js loaded from outside these directories. The conda and
 * Linuxbrew builds ship their own.
 */
export function listNodeLibraries(folders: readonly string[]): string[] {
  sharedLibraries ??= readSharedObjects();
  return sharedLibraries.filter((path) => !folders.some((folder) => path.startsWith(`${folder}/`)));
}

function readSharedObjects(): string[] {
  // Otherwise the report does a DNS lookup for every open connection.
  Object.assign(process.report, { excludeNetwork: true });
  const { sharedObjects } = process.report.getReport() as { sharedObjects: string[] };
  const libraries = sharedObjects.filter((path) => /^\/.*\.so(\.|$)/.test(path));
  return [...new Set(libraries.map((path) => resolve(path)))];
}
