import type { Owner } from '../intake/downloads/label.ts';
import type { RosterIndex } from './roster-index.ts';

/**
 * Creates a function that picks the username out of a GitHub Classroom repository name. In
 * `week-1-ann-lee`, the user could be `ann-lee` or `lee`. Usernames start at the same position in
 * every entry, so the position with the most roster matches is used for all. If nothing matches,
 * the repositories follow another convention and their names are treated like any other entry's.
 */
export function createAccountResolver(
  index: RosterIndex,
  owners: readonly Owner[],
): (owner: Owner) => Owner {
  const hits: number[] = [];
  for (const { accounts = [] } of owners.filter(isAmbiguous))
    accounts.forEach((account, position) => {
      hits[position] = (hits[position] ?? 0) + Number(index.findAccount(account).size > 0);
    });
  const best = hits.indexOf(Math.max(...hits));
  const hasAnyMatch = owners.some(({ accounts = [] }) =>
    accounts.some((one) => index.findAccount(one).size > 0),
  );
  return (owner) => {
    const [fullAccount] = owner.accounts ?? [];
    if (!hasAnyMatch && fullAccount?.platform === 'GitHub')
      return { ids: [fullAccount.name], name: fullAccount.name };
    return isAmbiguous(owner)
      ? { ...owner, accounts: owner.accounts!.slice(best, best + 1) }
      : owner;
  };
}

function isAmbiguous({ accounts = [] }: Owner): boolean {
  return accounts.length > 1;
}
