// A team keeps its work if the name on it no longer matches anyone, because the member who handed
// it in has dropped the class, or because the team has a new name. The upload then remembers that
// team, so that later changes to the roster can be undone.
import { basename, dirname } from 'node:path';
import type { RosterLearner } from '../assignment/roster-learner.ts';
import type { Submission } from '../intake/submission.ts';
import { type MatchedLearner, matchLearners } from '../matching/match-learners.ts';
import type { Team } from '../teams/teams.ts';
import type { UploadRecord } from '../times/upload-record.ts';
import type { KnownUploads } from './class-submissions.ts';

/** Returns the team that a stored upload belongs to, if it's a team's. */
export function findFormerTeam(
  history: readonly KnownUploads[],
  isUpload: (upload: UploadRecord) => boolean,
): Team | undefined {
  const sharers = history.filter((one) => one.group !== undefined && one.uploads.some(isUpload));
  const [first] = sharers;
  if (!first) return undefined;
  const team = { name: first.group!, members: sharers.map(({ id }) => id) };
  const { formerTeam } = first.uploads.find(isUpload)!;
  if (!formerTeam) return team.name || sharers[1] ? team : undefined;
  // The team lives on if it has kept its name or its members. Otherwise, it may yet come back.
  const isSame =
    team.name === formerTeam.name || team.members.every((id) => formerTeam.members.includes(id));
  return team.name && isSame ? team : formerTeam;
}

/**
 * Lists who stands for a former team today: its members' team if they've stayed together, or else
 * the team with its name. It's empty if there's neither.
 */
export function listSuccessors(
  { name, members }: Team,
  roster: readonly RosterLearner[],
): RosterLearner[] {
  const namesakes = roster.filter(({ group }) => name !== '' && group === name);
  const remaining = roster.filter(({ id }) => members.includes(id));
  const [group, ...others] = new Set(remaining.map((one) => one.group));
  if (group === undefined || others.length > 0) return namesakes;
  const team = group ? roster.filter((one) => one.group === group) : remaining;
  const hasLeft = group === '' || team.length > remaining.length;
  return hasLeft && namesakes.length > 0 ? namesakes : team;
}

/** Like `matchLearners`, but what matches no one stays with its team. */
export function matchWithFormerOwners(
  submissions: readonly Submission[],
  roster: readonly RosterLearner[] | null,
  title: string,
  history: readonly KnownUploads[] = [],
): MatchedLearner[] {
  const matched = matchLearners(submissions, roster, title);
  const unmatched = new Set(matched.flatMap((one) => (one.inRoster ? [] : one.submissions)));
  const assigned = submissions.map((one) =>
    roster && unmatched.has(one) ? assignToFormerTeam(one, roster, history) : one,
  );
  return assigned.some((one) => one.formerTeam) ? matchLearners(assigned, roster, title) : matched;
}

function assignToFormerTeam(
  submission: Submission,
  roster: readonly RosterLearner[],
  history: readonly KnownUploads[],
): Submission {
  const isUpload = ({ name }: UploadRecord): boolean => submission.names.includes(name);
  const formerTeam = findFormerTeam(history, isUpload);
  if (!formerTeam) return submission;
  // Its uploader may only have a new name.
  const authors = history.filter(({ uploads }) => uploads.find(isUpload)?.isOwn);
  const author = authors.length === 1 && roster.find(({ id }) => id === authors[0]!.id);
  if (author) return { ...submission, formerTeam, assignedId: author.id };
  const [first, second] = listSuccessors(formerTeam, roster);
  if (!first) return submission;
  if (first.group) return { ...submission, formerTeam, assignedTeam: first.group };
  // The others share it anyway if they're named on the entry, or have a folder together.
  const folders = submission.attempts.map(({ path }) => basename(dirname(path)));
  const isShared = formerTeam.name === '' || folders.includes(basename(formerTeam.name));
  return isShared || !second ? { ...submission, formerTeam, assignedId: first.id } : submission;
}
