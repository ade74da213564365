import { lstatSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { groupBy } from '../../../platform/index.ts';
import { readSheets, type Sheet } from '../../tables/workbook.ts';
import { draftsFolderPattern, getEntryKind, isOutputDir } from '../entry.ts';
import { encodePath, readDirectory } from '../file-name.ts';
import { intakeLimits } from '../intake-limits.ts';
import { decodeIfText, isIrrelevantPath, type SideFile } from '../side-file.ts';

/** The files at and below `path`, but for the paths in `used` and for what is known to be harmless. Links are not followed. */
export async function readSideFiles(
  path: string,
  name: string,
  used: ReadonlySet<string> = new Set(),
): Promise<SideFile[]> {
  if (used.has(path) || isIrrelevantPath(name)) return [];
  try {
    const stat = lstatSync(encodePath(path));
    if (stat.isFile() && stat.size <= intakeLimits.listBytes) return await readFile(path, name);
    if (
      name !== '' &&
      (isOutputDir(path, stat) || (stat.isDirectory() && isIrrelevantPath(`${name}/.`)))
    )
      return [];
    const isOpen =
      getEntryKind(path, name, stat) === 'folder' && !draftsFolderPattern.test(basename(name));
    if (name !== '' && !isOpen) return [{ name, text: null }];
    const found: SideFile[] = [];
    for (const item of readDirectory(path))
      found.push(...(await readSideFiles(item.path, `${name}${name && '/'}${item.name}`, used)));
    return found;
  } catch {
    // It is told as unread, like any file that is no text.
    return [{ name, text: null }];
  }
}

async function readFile(path: string, name: string): Promise<SideFile[]> {
  const bytes = readFileSync(encodePath(path));
  if (bytes.length === 0) return [];
  if (!/\.xls[xm]$/i.test(name)) return [{ name, text: decodeIfText(bytes) }];
  return (await readSheets(bytes, name)).map((sheet) => ({ name, text: withComments(sheet) }));
}

/** Adds a last column with each row's cell comments, so that they are searched too. */
function withComments({ text, annotations = [] }: Sheet): string {
  const comments = annotations.filter(({ kind }) => kind === 'comment');
  if (comments.length === 0) return text;
  const byLine = groupBy(comments, ({ line }) => line);
  const lines = text.split('\n').map((row, at) => {
    const words = (byLine.get(at + 1) ?? []).map((comment) => comment.text).join(' ');
    return row && `${row},"${words.replace(/["\s]+/g, ' ')}"`;
  });
  return lines.join('\n');
}
