import { normalizeId } from '../../inputs/common/normalize.ts';
import type { LearnerSubmissions } from './class-submissions.ts';

/**
 * Generalizes a file name by masking numbers and its owners' names: `Ann_Lee_17_receipt.txt`
 * becomes `*_receipt.txt`.
 */
export function toNamePattern(path: string, owners: readonly LearnerSubmissions[] = []): string {
  const ownerWords = owners.flatMap(({ person: { id, name, email, logins = [] } }) => {
    const words = normalizeId([id, name, email, ...logins].join(' ')).split(/\P{L}+/u);
    const parts = normalizeId(name).split(/\P{L}+/u);
    return [...words, parts.join(''), [parts.at(-1), ...parts.slice(0, -1)].join('')];
  });
  const [, stem, extension = ''] = /([^/]*?)(\.[a-z][a-z\d]*)?$/i.exec(path)!;
  const masked = stem!.replace(/\d+|[\p{L}\p{M}]+/gu, (word) =>
    /\d/.test(word) || ownerWords.includes(normalizeId(word)) ? '*' : word,
  );
  return masked.replace(/\*(?:[^\p{L}*]*\*)+/gu, '*') + extension;
}

/** Generalizes a file name to its extension, such as `*.pdf`. */
export function toExtensionPattern(path: string): string {
  const [extension] = /(?<=[^/])\.\w+$/.exec(path) ?? [];
  return extension ? `*${extension.toLowerCase()}` : toNamePattern(path);
}
