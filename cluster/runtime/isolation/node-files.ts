import { existsSync, realpathSync } from 'node:fs';
import { resolve } from 'node:path';

/** The program of the Node that runs the cluster. Throws if it is gone. */
export function findNode(): string {
  if (existsSync(process.execPath)) return realpathSync(process.execPath);
  throw new Error(
    `The Node.js executable ${process.execPath} no longer exists, probably because of an upgrade. Restart the cluster: npx course cluster down && npx course cluster up`,
  );
}

let loaded: readonly string[] | undefined;

/** The libraries that Node has loaded from outside of these folders: the Node of conda or Linuxbrew brings its own. */
export function listNodeLibraries(folders: readonly string[]): string[] {
  loaded ??= readSharedObjects();
  return loaded.filter((path) => !folders.some((folder) => path.startsWith(`${folder}/`)));
}

function readSharedObjects(): string[] {
  // The report would ask a name server for the names of all connections.
  Object.assign(process.report, { excludeNetwork: true });
  const { sharedObjects } = process.report.getReport() as { sharedObjects: string[] };
  const libraries = sharedObjects.filter((path) => /^\/.*\.so(\.|$)/.test(path));
  return [...new Set(libraries.map((path) => resolve(path)))];
}
