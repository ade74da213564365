import { RosterIndex } from '../../inputs/assignment/roster-index.ts';
import type { Submission } from '../../uploads/unpacking/submission.ts';
import { isSameOwner, listClaimsWithFormer } from './former-claims.ts';
import { type Claim, listClaims } from './list-claims.ts';

/**
 * Lists the claims, and then matches the work again with the teams' names as extra clues. Those can
 * be any word, so they never cast doubt on a student's match. They only replace it if the student
 * was just a part of another team's name, like the id 3 in `week-1-team-3`.
 */
export function listClaimsWithTeams(
  index: RosterIndex,
  submissions: readonly Submission[],
  title: string,
): Claim[] {
  const claims = listClaimsWithFormer(index, submissions, title);
  if (!index.learners.some(({ group }) => group)) return claims;
  const teamIndex = new RosterIndex(index.learners, { withTeams: true });
  const teamClaims = listClaims(teamIndex, submissions, title);
  return claims.map((claim) => {
    const match = teamClaims.find((other) => isSameOwner(claim, other))?.match;
    if (!match) return claim;
    const isOtherTeam = match.learners[0]!.group !== claim.match?.learners[0]?.group;
    const isTeam = match.isCertain && match.method === 'group';
    if (claim.match?.isCertain && !(isTeam && isOtherTeam)) return claim;
    return { ...claim, match };
  });
}
