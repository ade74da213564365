import type { RosterIndex } from '../../inputs/assignment/roster-index.ts';
import type { Owner } from '../../uploads/unpacking/downloads/label.ts';

/**
 * Creates a function that picks the user or team out of a GitHub Classroom repository name. In
 * `week-1-ann-lee`, the user could be `ann-lee` or `lee`. Usernames start at the same position in
 * every entry, so the position with the most roster matches is used for all. A repository
 * without a known username follows another convention, so its name is treated like any other entry's.
 */
export function createAccountResolver(
  index: RosterIndex,
  owners: readonly Owner[],
): (owner: Owner) => Owner {
  const hits: number[] = [];
  for (const { accounts = [] } of owners.filter(isAmbiguous))
    accounts.forEach((account, position) => {
      const isKnown = index.findAccount(account).size + index.findTeam(account.name).size > 0;
      hits[position] = (hits[position] ?? 0) + Number(isKnown);
    });
  const best = hits.indexOf(Math.max(...hits));
  return (owner) => {
    const name = getRepositoryName(owner);
    const account = name === undefined ? undefined : owner.accounts![best];
    const teams = new Set([...index.findTeam(account?.name ?? '')].map(({ group }) => group));
    if (teams.size === 1 && index.findAccount(account!).size === 0)
      return { ids: [], name: [...teams][0]! };
    if (name !== undefined && owner.accounts!.every((one) => index.findAccount(one).size === 0))
      return { ids: [name], name };
    return isAmbiguous(owner)
      ? { ...owner, accounts: owner.accounts!.slice(best, best + 1) }
      : owner;
  };
}

/** Returns the repository's whole name, if the owner is only known from that. */
export function getRepositoryName({ accounts: [account] = [] }: Owner): string | undefined {
  return account?.platform === 'GitHub' ? account.name : undefined;
}

function isAmbiguous({ accounts = [] }: Owner): boolean {
  return accounts.length > 1;
}
