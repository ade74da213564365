import { basename } from 'node:path';
import type { Account } from '../../assignment/account.ts';
import type { SubmissionEntry } from '../entry.ts';
import type { EntryLabel, LabelContext } from './label.ts';

/**
 * Labels GitHub Classroom clones, which are named `week-1-username`. `gh classroom clone` puts them
 * in a folder named `week-1-submissions`. Both parts may contain hyphens, so this lists every
 * username that the common prefix allows, longest first.
 * Upstream: cmd/gh-classroom/clone/student-repos/student-repos.go in github/gh-classroom.
 */
export function labelGithub(
  entries: readonly SubmissionEntry[],
  { dir }: LabelContext,
): (EntryLabel | null)[] {
  const clones = entries.filter(isRepository);
  const [, slug] = /^(.+)-submissions$/.exec(basename(dir)) ?? [];
  const hasSlugPrefix =
    slug !== undefined && clones.every(({ stem }) => stem.startsWith(`${slug}-`));
  const prefixLength = getCommonPrefixLength(clones.map(({ stem }) => stem));
  return entries.map((entry) => {
    if (!isRepository(entry) || clones.length < 2) return null;
    const names = hasSlugPrefix
      ? [entry.stem, entry.stem.slice(slug.length + 1)]
      : listSuffixes(entry.stem, prefixLength);
    const accounts = names.map((name): Account => ({ platform: 'GitHub', name }));
    return { entry, owners: [{ ids: [], name: '', accounts }], file: '', attemptKey: entry.name };
  });
}

function isRepository({ kind }: SubmissionEntry): boolean {
  return kind === 'clone' || kind === 'repository';
}

function getCommonPrefixLength(names: readonly string[]): number {
  const [first = '', ...rest] = names;
  let length = 0;
  while (length < first.length && rest.every((name) => name[length] === first[length])) length += 1;
  return length;
}

function listSuffixes(name: string, prefixLength: number): string[] {
  const starts = [...name.matchAll(/-/g)].map(({ index }) => index + 1);
  return [
    name,
    ...starts.filter((start) => start <= prefixLength).map((start) => name.slice(start)),
  ];
}
