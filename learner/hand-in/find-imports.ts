import { existsSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { listModulePaths } from '../../grader/index.ts';

const relativeImport = /(?:\bfrom|\bimport|\brequire\()\s*\(?\s*(['"])(\.{1,2}\/[^'"\n]+)\1/g;

/**
 * Returns the workspace files that `files` import, directly or transitively. All paths are relative
 * to the workspace, with forward slashes.
 */
export function findImports(workspace: string, files: readonly string[]): string[] {
  const visited = new Set(files);
  for (const file of visited)
    for (const [, , specifier] of readFileSync(join(workspace, file), 'utf8').matchAll(
      relativeImport,
    )) {
      const target = posix.join(posix.dirname(file), specifier!);
      const path = listModulePaths(target).find((candidate) =>
        existsSync(join(workspace, candidate)),
      );
      if (path && !path.startsWith('../')) visited.add(path);
    }
  return [...visited].slice(files.length);
}
