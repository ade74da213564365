import { existsSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { listModulePaths } from '../../grader/index.ts';

const specifiers = /(?:\bfrom|\bimport|\brequire\()\s*\(?\s*(['"])(\.{1,2}\/[^'"\n]+)\1/g;

/** The learner's own files that these import, and those that they import in turn; all relative to the workspace, with `/`. */
export function findImports(workspace: string, files: readonly string[]): string[] {
  const found = new Set(files);
  for (const file of found)
    for (const [, , specifier] of readFileSync(join(workspace, file), 'utf8').matchAll(
      specifiers,
    )) {
      const wanted = posix.join(posix.dirname(file), specifier!);
      const path = listModulePaths(wanted).find((each) => existsSync(join(workspace, each)));
      if (path && !path.startsWith('../')) found.add(path);
    }
  return [...found].slice(files.length);
}
