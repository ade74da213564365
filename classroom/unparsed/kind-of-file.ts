import type { LearnerSubmissions } from '../discovery/class-submissions.ts';
import { normalizeId } from '../matching/normalize.ts';

/** What the files of one kind have in common, whoever has them: `Ann_Lee_17_receipt.txt` is `*_receipt.txt`. */
export function kindOfName(path: string, owners: readonly LearnerSubmissions[] = []): string {
  const own = owners.flatMap(({ person: { id, name, email, logins = [] } }) => {
    const words = normalizeId([id, name, email, ...logins].join(' ')).split(/\P{L}+/u);
    const parts = normalizeId(name).split(/\P{L}+/u);
    return [...words, parts.join(''), [parts.at(-1), ...parts.slice(0, -1)].join('')];
  });
  const [, stem, ending = ''] = /([^/]*?)(\.[a-z][a-z\d]*)?$/i.exec(path)!;
  const masked = stem!.replace(/\d+|[\p{L}\p{M}]+/gu, (word) =>
    /\d/.test(word) || own.includes(normalizeId(word)) ? '*' : word,
  );
  return masked.replace(/\*(?:[^\p{L}*]*\*)+/gu, '*') + ending;
}

/** The widest kind: `*.pdf`. */
export function kindOfEnding(path: string): string {
  const [ending] = /(?<=[^/])\.\w+$/.exec(path) ?? [];
  return ending ? `*${ending.toLowerCase()}` : kindOfName(path);
}
