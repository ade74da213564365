import { basename } from 'node:path';
import type { Account } from '../../../inputs/assignment/account.ts';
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
): EntryLabel[] {
  const clones = entries.filter(({ kind }) => kind === 'clone' || kind === 'repository');
  if (clones.length < 2) return [];
  const prefixes = ['', ...listCommonPrefixes(clones, dir)];
  return clones.map((entry) => {
    const names = prefixes.map((prefix) => entry.stem.slice(prefix.length));
    const accounts = names.map((name): Account => ({ platform: 'GitHub', name }));
    return { entry, owners: [{ ids: [], name: '', accounts }], file: '', attemptKey: entry.name };
  });
}

/** Lists the common prefixes that end in a hyphen, or only the one that the folder is named after. */
function listCommonPrefixes(clones: readonly SubmissionEntry[], dir: string): string[] {
  const first = clones[0]!.stem;
  const common = [...first.matchAll(/-/g)]
    .map(({ index }) => first.slice(0, index + 1))
    .filter((prefix) => clones.every(({ stem }) => stem.startsWith(prefix)));
  const [, named = ''] = /^(.+-)submissions$/.exec(basename(dir)) ?? [];
  return common.includes(named) ? [named] : common;
}
