import type { Owner } from '../intake/downloads/label.ts';
import type { RosterIndex } from './roster-index.ts';

/**
 * GitHub Classroom writes `week-1-ann-lee`, where the user can be `ann-lee` or `lee`. The name begins at the same place in all
 * entries, so the place at which most of them are in the roster decides for all. Where the roster has none of
 * them, the repositories are named in another way, and their names are read as any other.
 */
export function settleAccounts(
  index: RosterIndex,
  owners: readonly Owner[],
): (owner: Owner) => Owner {
  const hits: number[] = [];
  for (const { accounts = [] } of owners.filter(isOpen))
    accounts.forEach((account, place) => {
      hits[place] = (hits[place] ?? 0) + Number(index.findAccount(account).size > 0);
    });
  const best = hits.indexOf(Math.max(...hits));
  const isKnown = owners.some(({ accounts = [] }) =>
    accounts.some((one) => index.findAccount(one).size > 0),
  );
  return (owner) => {
    const [whole] = owner.accounts ?? [];
    if (!isKnown && whole?.platform === 'GitHub') return { ids: [whole.name], name: whole.name };
    return isOpen(owner) ? { ...owner, accounts: owner.accounts!.slice(best, best + 1) } : owner;
  };
}

function isOpen({ accounts = [] }: Owner): boolean {
  return accounts.length > 1;
}
