import { readdirSync, symlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { createTempFolder } from '../../../platform/index.ts';
import { fileExists } from '../../inputs/common/file-errors.ts';

/**
 * Returns a temporary directory with links to a class's stored submissions, which never change. New
 * ones can be added there without touching the class's folder.
 */
export function linkTrees(trees: string): string {
  const links = createTempFolder('course-submissions-');
  for (const tree of fileExists(trees) ? readdirSync(trees) : [])
    symlinkSync(resolve(trees, tree), join(links, tree), 'junction');
  return links;
}
