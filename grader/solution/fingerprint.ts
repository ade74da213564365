import { statSync } from 'node:fs';
import { join, parse, resolve, sep } from 'node:path';
import { SourceTree } from './source-tree.ts';
import { SubmissionFolder } from './submission-folder.ts';

/**
 * Returns a string that changes whenever the file does, without reading it. It's empty if the file
 * doesn't exist or is out of reach.
 */
export function fingerprintFile(path: string): string {
  try {
    const stats = statSync(path, { bigint: true, throwIfNoEntry: false });
    return stats ? `${stats.ino} ${stats.mtimeNs} ${stats.size}` : '';
  } catch {
    return '';
  }
}

/**
 * Returns a string that changes whenever one of a solution's files does, or an import resolves
 * differently. It's empty if the file at `path` doesn't exist.
 */
export function fingerprintWithImports(path: string): string {
  if (fingerprintFile(path) === '') return '';
  const { root } = parse(resolve(path));
  const entry = resolve(path).slice(root.length).replaceAll(sep, '/');
  const solution = new SourceTree(new SubmissionFolder(root)).readSolution(entry);
  return JSON.stringify(
    Array.from(solution, ([file, { imports }]) => [fingerprintFile(join(root, file)), imports]),
  );
}
