import { isSameCode } from '../../text/index.ts';

const importPattern = /^import\b[\w\s$,*{}]{1,2000}['"][^'"\n]+['"];?/gm;
/** Far more than any stub. The tokenizer can't take a file of many megabytes. */
const maxLength = 1_000_000;

/**
 * Returns whether a file is still a stub. Formatting doesn't count, and neither does an editor's
 * sorting of imports or removal of unused ones.
 */
export function isSameStub(text: string, stub: string, { ignoreComments = false } = {}): boolean {
  if (text.length > maxLength) return false;
  const [code, original] = [text, stub].map((each) => sortExports(each.replace(importPattern, '')));
  if (!isSameCode(code!, original!, { ignoreComments })) return false;
  const imported = listImportWords(stub);
  return listImportWords(text).every((word) => word === 'type' || imported.includes(word));
}

function sortExports(text: string): string {
  return text.replace(/^export \{([\w\s$,]{1,2000})\}/gm, (_, list: string) => {
    const names = list.split(',').map((name) => name.trim());
    return `export { ${names.filter(Boolean).sort().join(', ')} }`;
  });
}

function listImportWords(text: string): string[] {
  return (text.match(importPattern) ?? []).flatMap((each) => each.match(/[\w$./-]+/g) ?? []);
}
