import { lstatSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { ClassInputError } from '../../../inputs/common/class-input-error.ts';
import { isForbidden, tolerate } from '../../../inputs/common/file-errors.ts';
import { readSheets, type Sheet } from '../../../inputs/tables/workbook.ts';
import { draftsFolderPattern, getEntryKind, isOutputDir } from '../entry.ts';
import { encodePath, readDirectory } from '../file-name.ts';
import { toForbiddenFile } from '../forbidden-file.ts';
import { intakeLimits } from '../intake-limits.ts';
import { toSideFile } from '../search-code-pages.ts';
import { isDocumentName, isIrrelevantPath, type SideFile } from '../side-file.ts';

const workbookName = /\.xls[xm]$/i;

/**
 * Recursively reads the ungraded files at `path`, without following symlinks. Skips `excludedPaths`
 * and files that can't affect a grade.
 */
export async function readSideFiles(
  path: string,
  name: string,
  excludedPaths: ReadonlySet<string> = new Set(),
): Promise<SideFile[]> {
  if (excludedPaths.has(path) || isIrrelevantPath(name)) return [];
  try {
    const stat = lstatSync(encodePath(path));
    if (stat.isFile() && stat.size <= intakeLimits.listBytes) return await readFile(path, name);
    if (
      name !== '' &&
      (isOutputDir(path, stat) || (stat.isDirectory() && isIrrelevantPath(`${name}/.`)))
    )
      return [];
    const shouldDescend =
      getEntryKind(path, name, stat) === 'folder' && !draftsFolderPattern.test(basename(name));
    if (name !== '' && !shouldDescend) return [{ name, text: null }];
    const files: SideFile[] = [];
    // The dot makes a folder that we may list, but not enter, fail as a whole.
    for (const item of readDirectory(`${path}/.`))
      files.push(
        ...(await readSideFiles(item.path, `${name}${name && '/'}${item.name}`, excludedPaths)),
      );
    return files;
  } catch (error) {
    // Unlike other documents, a workbook is read.
    if (isForbidden(error) && (workbookName.test(name) || !isDocumentName(name)))
      return [{ name, text: null, forbidden: toForbiddenFile(error.path, path) }];
    if (!(error instanceof ClassInputError)) tolerate('forbidden', error);
    // A damaged workbook is reported as unreadable, like a binary file.
    return [{ name, text: null }];
  }
}

async function readFile(path: string, name: string): Promise<SideFile[]> {
  const bytes = readFileSync(encodePath(path));
  if (bytes.length === 0) return [];
  if (!workbookName.test(name)) return [toSideFile(name, bytes)];
  return (await readSheets(bytes, name)).map((sheet) => ({ name, text: withComments(sheet) }));
}

/** Adds a last column with each row's cell comments, so that they are searched too. */
function withComments({ text, annotations = [] }: Sheet): string {
  const comments = annotations.filter(({ kind }) => kind === 'comment');
  if (comments.length === 0) return text;
  const byLine = Map.groupBy(comments, ({ line }) => line);
  const lines = text.split('\n').map((row, index) => {
    const words = (byLine.get(index + 1) ?? []).map((comment) => comment.text).join(' ');
    return row && `${row},"${words.replace(/["\s]+/g, ' ')}"`;
  });
  return lines.join('\n');
}
