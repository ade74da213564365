import { lstatSync, readFileSync } from 'node:fs';
import { addTo } from '../../platform/index.ts';
import { caps } from './caps.ts';
import type { ClassEntry } from './entry.ts';
import { decodeName, encodePath } from './file-name.ts';
import { fileName } from './find-work/bare-name.ts';

const cell = /"((?:[^"]|"")*)"|[^;,\t]+/g;

/** What tables in a download say of its entries: for the name of an entry, the other cells of the only row that has it. */
export function readFileLists(
  tables: readonly ClassEntry[],
  entries: readonly ClassEntry[],
): Map<string, string> {
  const names = new Set(entries.map(({ name }) => name.normalize()));
  const found = new Map<string, string[]>();
  for (const cells of tables.flatMap(readRows)) {
    const [name, other] = new Set(cells.map(fileName).filter((one) => names.has(one)));
    if (name === undefined || other !== undefined) continue;
    const rest = cells.filter((one) => fileName(one) !== name).join('; ');
    addTo(found, name, rest);
  }
  return new Map([...found].flatMap(([name, rows]) => (rows.length > 1 ? [] : [[name, rows[0]!]])));
}

function readRows({ name, path }: ClassEntry): string[][] {
  if (!/\.[ct]sv$/i.test(name)) return [];
  return readText(encodePath(path))
    .split(/\r?\n/)
    .map((line) => [...line.matchAll(cell)].map(([all, quoted]) => (quoted ?? all).trim()));
}

/** Empty for a link, and for what cannot be read: a list is only one more clue. */
function readText(path: Buffer): string {
  try {
    const stat = lstatSync(path);
    if (!stat.isFile() || stat.size > caps.listBytes) return '';
    return decodeName(readFileSync(path))[0]!
      .name.replace(/^\uFEFF/, '')
      .normalize();
  } catch {
    return '';
  }
}
