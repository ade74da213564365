/** What browsers, file managers and learning platforms add to a name that is taken: `a (1).ts`, `a-1.ts`, `a copy 2.ts`, `a - Copy.ts`. */
const copyMark = /(?:\s*\(\d+\)|[-_\s]\d{1,2}|[-_\s]+(?:copy|kopie|copie|copia)(?:[-_\s]*\d+)?)$/;

/** A file's name as people mean it: no folder, ending, capitals or marks of a copy. `Taints_Tolerations (1).TS` is `taintstolerations`. */
export function bareName(path: string): string {
  let name = fileName(path)
    .normalize('NFKD')
    .toLowerCase()
    .replace(/(?:\.ts)+$/, '');
  while (copyMark.test(name)) name = name.replace(copyMark, '');
  return name.replace(/[^\p{L}\p{N}]/gu, '');
}

/** The last part of a path. */
export function fileName(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}
