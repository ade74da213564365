import { columnNames } from './column-names.ts';

/** The kinds of data that a roster or gradebook column can hold. */
export type ColumnKind = keyof typeof columnNames;

const kindByHeader = new Map<string, ColumnKind>();
for (const [kind, names] of Object.entries(columnNames)) {
  for (const name of names) {
    if (!kindByHeader.has(normalizeHeader(name)))
      kindByHeader.set(normalizeHeader(name), kind as ColumnKind);
  }
}

/**
 * Classifies a column by its header, in any spelling: `E-Mail`, `First name`, `SIS_User_ID`.
 * Returns undefined for an unknown header.
 */
export function getColumnKind(name: string): ColumnKind | undefined {
  return (
    kindByHeader.get(normalizeHeader(name)) ??
    (name.includes('/') ? getCompoundKind(name) : undefined)
  );
}

/**
 * Classifies a header such as `学号/工号`, `Matrikelnummer / Student ID` or `Vorname / First name`. All
 * parts must agree.
 */
function getCompoundKind(name: string): ColumnKind | undefined {
  const parts = name.split('/').map((part) => kindByHeader.get(normalizeHeader(part)));
  if (parts.every((kind) => kind === parts[0] && /name|email/i.test(kind ?? ''))) return parts[0];
  return parts.every((kind) => kind && identityKinds.includes(kind)) ? 'schoolId' : undefined;
}

/** Counts the distinct column kinds that these strings name. */
export function countColumnNames(texts: readonly string[]): number {
  return new Set(texts.map(getColumnKind).filter(Boolean)).size;
}

/** Returns the index of the first column of a kind, or -1. */
export function findColumn(header: readonly string[], kind: ColumnKind): number {
  return header.findIndex((name) => getColumnKind(name) === kind);
}

/** Keeps only letters and digits, in lowercase and without accents. */
function normalizeHeader(name: string): string {
  return name
    .normalize('NFKD')
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]/gu, '');
}

/** The column kinds that identify a student, best first. */
export const identityKinds: readonly ColumnKind[] = [
  'id',
  'number',
  'login',
  'email',
  'identifier',
  'github',
  'schoolId',
];
