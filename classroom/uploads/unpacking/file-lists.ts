import { tryRead } from '../../inputs/common/file-errors.ts';
import type { SubmissionEntry } from './entry.ts';
import { getBaseName } from './exercise-files/normalize-file-name.ts';
import { intakeLimits } from './intake-limits.ts';
import { readSmallBytes } from './readers/read-small-file.ts';
import { searchCodePages, toSideFile } from './search-code-pages.ts';

const cellPattern = /"((?:[^"]|"")*)"|[^;,\t]+/g;

/**
 * Reads the CSV and TSV files that list a download's entries. Maps an entry's name to the other
 * cells in its row, if exactly one row has that name.
 */
export function readFileLists(
  tables: readonly SubmissionEntry[],
  entries: readonly SubmissionEntry[],
  rosterNames: readonly string[],
): Map<string, string> {
  const names = new Set(entries.map(({ name }) => name.normalize()));
  const rowsByName = new Map<string, string[]>();
  for (const cells of tables.flatMap((one) => readRows(one, [...rosterNames, ...names]))) {
    const [name, other] = new Set(cells.map(getBaseName).filter((cell) => names.has(cell)));
    if (name === undefined || other !== undefined) continue;
    const rest = cells.filter((cell) => getBaseName(cell) !== name).join('; ');
    rowsByName.getOrInsert(name, []).push(rest);
  }
  return new Map(
    [...rowsByName].flatMap(([name, rows]) => (rows.length > 1 ? [] : [[name, rows[0]!]])),
  );
}

/** A link, or a huge or forbidden file, has no rows, because a list is only an extra hint. */
function readRows({ name, path }: SubmissionEntry, knownNames: readonly string[]): string[][] {
  const bytes =
    /\.[ct]sv$/i.test(name) &&
    tryRead('forbidden', () => readSmallBytes(path, intakeLimits.listBytes));
  if (!bytes) return [];
  const [file] = searchCodePages([toSideFile(name, bytes)], knownNames);
  const lines = file!.text?.split(/\r?\n/) ?? [];
  return lines.map((line) =>
    [...line.matchAll(cellPattern)].map(([match, quoted]) => (quoted ?? match).trim()),
  );
}
