import { basename } from 'node:path';
import type { Account } from '../../assignment/account.ts';
import type { SubmissionEntry } from '../entry.ts';
import type { Label, LabelPlace } from './label.ts';

/**
 * GitHub Classroom: clones named `week-1-username`, in a folder `week-1-submissions` where `gh classroom clone` made it
 * (cmd/gh-classroom/clone/student-repos/student-repos.go of github/gh-classroom). Both parts can hold hyphens, so every user
 * name that the common beginning allows is offered, the longest first.
 */
export function labelGithub(
  entries: readonly SubmissionEntry[],
  { dir }: LabelPlace,
): (Label | null)[] {
  const clones = entries.filter(isRepository);
  const [, slug] = /^(.+)-submissions$/.exec(basename(dir)) ?? [];
  const start = slug !== undefined && clones.every(({ stem }) => stem.startsWith(`${slug}-`));
  const common = commonStart(clones.map(({ stem }) => stem));
  return entries.map((entry) => {
    if (!isRepository(entry) || clones.length < 2) return null;
    const names = start
      ? [entry.stem, entry.stem.slice(slug.length + 1)]
      : endsOf(entry.stem, common);
    const accounts = names.map((name): Account => ({ platform: 'GitHub', name }));
    return { entry, owners: [{ ids: [], name: '', accounts }], file: '', mark: entry.name };
  });
}

function isRepository({ kind }: SubmissionEntry): boolean {
  return kind === 'clone' || kind === 'repository';
}

/** How many characters all names begin with. */
function commonStart(names: readonly string[]): number {
  const [first = '', ...rest] = names;
  let length = 0;
  while (length < first.length && rest.every((name) => name[length] === first[length])) length += 1;
  return length;
}

function endsOf(name: string, common: number): string[] {
  const starts = [...name.matchAll(/-/g)].map(({ index }) => index + 1);
  return [name, ...starts.filter((start) => start <= common).map((start) => name.slice(start))];
}
