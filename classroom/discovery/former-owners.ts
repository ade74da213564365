// A team keeps its work if the name on it no longer matches anyone, because the member who handed
// it in has dropped the class, or because the team has a new name.
import { basename, dirname } from 'node:path';
import type { RosterLearner } from '../assignment/roster-learner.ts';
import type { Submission } from '../intake/submission.ts';
import { type MatchedLearner, matchLearners } from '../matching/match-learners.ts';
import type { RosterChange, StoredPeople } from '../people/roster-change.ts';
import type { Teams } from '../teams/teams.ts';
import type { UploadHistory } from './upload-history.ts';

/** Assigns an unmatched submission to the team that had it in the last run, if that's clear. */
export type FormerOwnerFinder = (
  submission: Submission,
  roster: readonly RosterLearner[],
) => Pick<Submission, 'assignedId' | 'assignedTeam'> | undefined;

/** Like `matchLearners`, but what matches no one goes to its former owner. */
export function matchWithFormerOwners(
  submissions: readonly Submission[],
  roster: readonly RosterLearner[] | null,
  title: string,
  findFormerOwner?: FormerOwnerFinder,
): MatchedLearner[] {
  const matched = matchLearners(submissions, roster, title);
  const unmatched = new Set(matched.flatMap((one) => (one.inRoster ? [] : one.submissions)));
  const assigned = submissions.map((submission) => {
    const owner = roster && unmatched.has(submission) && findFormerOwner?.(submission, roster);
    return owner ? { ...submission, ...owner, isKept: true } : submission;
  });
  return assigned.some(({ isKept }) => isKept) ? matchLearners(assigned, roster, title) : matched;
}

export function createFormerOwnerFinder(
  { people, teams, uploads }: { people: StoredPeople; teams: Teams; uploads: UploadHistory },
  change: RosterChange,
): FormerOwnerFinder {
  const absent = uploads.learners.filter(({ id }) => !teams.has(id));
  const leftBehind = new Set(absent.flatMap((one) => one.uploads.map(({ name }) => name)));
  return ({ names, attempts }, roster) => {
    const owners = [...people.previous.values()].filter(({ entries }) =>
      entries.some((entry) => names.includes(entry)),
    );
    const former = owners.map(({ id }) => teams.get(id)).find(Boolean);
    const ids = owners.map(({ id }) => change.getCurrentId(id));
    const members = roster.filter(({ id }) => ids.includes(id));
    const [first] = members;
    // The last member of a team may have no team by now.
    if (!first || !(former || names.some((name) => leftBehind.has(name)))) return undefined;
    const groups = new Set(members.map(({ group }) => group));
    if (former?.name && groups.has(former.name)) return { assignedTeam: former.name };
    if (groups.size > 1) return undefined;
    if (first.group) return { assignedTeam: first.group };
    // Whoever has an entry in a team's folder shares it with the others there.
    const isInFolder = attempts.some(
      ({ path }) => basename(dirname(path)) === basename(former?.name ?? ''),
    );
    return members.length === 1 || isInFolder ? { assignedId: first.id } : undefined;
  };
}
