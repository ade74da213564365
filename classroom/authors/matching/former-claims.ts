import { RosterIndex } from '../../inputs/assignment/roster-index.ts';
import type { RosterLearner } from '../../inputs/assignment/roster-learner.ts';
import { getOwnerKey } from '../../uploads/unpacking/downloads/label.ts';
import type { Submission } from '../../uploads/unpacking/submission.ts';
import { type Claim, listClaims } from './list-claims.ts';

/**
 * Lists the claims, and matches leftover work against what earlier rosters called the students who
 * have none. That's a last resort, because the earlier name or id may have been a mistake.
 */
export function listClaimsWithFormer(
  index: RosterIndex,
  submissions: readonly Submission[],
  title: string,
): Claim[] {
  let claims = listClaims(index, submissions, title);
  for (let age = 0; claims.some(({ match }) => !match?.isCertain); age++) {
    const withWork = new Set(
      claims.flatMap(({ match }) => (match?.isCertain ? match.learners : [])),
    );
    const currentByFormer = new Map<RosterLearner, RosterLearner>();
    const roster = index.learners.map((learner) => {
      const identity = learner.former?.[age];
      if (!identity || withWork.has(learner) || learner.entry !== learner.id) return learner;
      const former = { ...learner, ...identity, entry: identity.id };
      currentByFormer.set(former, learner);
      return former;
    });
    if (currentByFormer.size === 0) break;
    const formerClaims = listClaims(new RosterIndex(roster), submissions, title);
    claims = claims.map((claim) => {
      if (claim.match?.isCertain) return claim;
      const match = formerClaims.find((other) => isSameOwner(claim, other))?.match;
      const learner = match?.isCertain && currentByFormer.get(match.learners[0]!);
      if (!learner || claim.match?.learners.some((other) => other !== learner)) return claim;
      const reason = `${match.reason}, according to an earlier roster`;
      return { ...claim, match: { ...match, learners: [learner], reason } };
    });
  }
  return claims;
}

export function isSameOwner(a: Claim, b: Claim): boolean {
  return a.submission === b.submission && getOwnerKey(a.owner) === getOwnerKey(b.owner);
}
