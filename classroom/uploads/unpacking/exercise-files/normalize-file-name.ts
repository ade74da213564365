/**
 * The suffixes that browsers, file managers and learning platforms add to a duplicate name:
 * `a (1).ts`, `a-1.ts`, `a copy 2.ts`, `a - Copy.ts`.
 */
const copySuffix = /(?:\s*\(\d+\)|[-_\s]\d{1,2}|[-_\s]+(?:copy|kopie|copie|copia)(?:[-_\s]*\d+)?)$/;

/**
 * Normalizes a file name by dropping its directory, extension, case, punctuation and copy suffix.
 * `Taints_Tolerations (1).TS` becomes `taintstolerations`.
 */
export function normalizeFileName(path: string): string {
  let name = getBaseName(path)
    .normalize('NFKD')
    .toLowerCase()
    .replace(/(?:\.ts)+$/, '');
  while (copySuffix.test(name)) name = name.replace(copySuffix, '');
  return name.replace(/[^\p{L}\p{N}]/gu, '');
}

/** Returns the last segment of a path. */
export function getBaseName(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}
