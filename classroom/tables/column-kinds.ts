import { columnNames } from './column-names.ts';

/** What a column of a roster or gradebook can hold. */
export type ColumnKind = keyof typeof columnNames;

const kinds = new Map<string, ColumnKind>();
for (const [kind, names] of Object.entries(columnNames))
  for (const name of names)
    if (!kinds.has(foldHeader(name))) kinds.set(foldHeader(name), kind as ColumnKind);

/** What a column holds, by its name in any spelling: `E-Mail`, `First name`, `SIS_User_ID`. Undefined for others. */
export function kindOfColumn(name: string): ColumnKind | undefined {
  return kinds.get(foldHeader(name)) ?? (name.includes('/') ? kindOfParts(name) : undefined);
}

/** `学号/工号`, `Matrikelnummer / Student ID`, `Vorname / First name`: each part must say the same. */
function kindOfParts(name: string): ColumnKind | undefined {
  const parts = name.split('/').map((part) => kinds.get(foldHeader(part)));
  if (parts.every((kind) => kind === parts[0] && /name|email/i.test(kind ?? ''))) return parts[0];
  return parts.every((kind) => kind && identities.includes(kind)) ? 'schoolId' : undefined;
}

/** How many of some texts are names of columns. */
export function countColumnNames(texts: readonly string[]): number {
  return new Set(texts.map(kindOfColumn).filter(Boolean)).size;
}

/** The place of the first column of a kind; -1 when there is none. */
export function findColumn(header: readonly string[], kind: ColumnKind): number {
  return header.findIndex((name) => kindOfColumn(name) === kind);
}

/** Letters and digits alone, without accents. */
function foldHeader(name: string): string {
  return name
    .normalize('NFKD')
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]/gu, '');
}

/** What can tell learners apart, best first. */
export const identities: readonly ColumnKind[] = [
  'id',
  'number',
  'login',
  'email',
  'identifier',
  'github',
  'schoolId',
];
