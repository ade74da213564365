// The two rules for an upload's authors. They're decided once, if all the evidence agrees. After
// that, only the teacher changes them, and any new evidence to the contrary is a question.

import type { Authorship } from '../store/authorship.ts';
import type { RosterTeams } from './roster-teams.ts';

/** What an upload and the roster say about its authors. `Authorship` explains the fields. */
export interface AuthorEvidence extends Pick<Authorship, 'senders' | 'team' | 'clue'> {
  readonly named: readonly string[];
  /** True if the teacher has said whose entry it is, in an answer or in the roster. */
  readonly isAssigned?: boolean;
}

/** The teams of one run of `class grade`, and what the teacher has said about them. */
export interface TeamContext {
  readonly teams: RosterTeams;
  /** The teams of this week's last run, if it had one. */
  readonly before?: RosterTeams;
  /** The students whose team differs from the last run's. */
  readonly regrouped: ReadonlySet<string>;
  /** The students whose group may not be a team, because `--groups` is missing. */
  readonly unconfirmed: ReadonlySet<string>;
  /** Those of their groups that don't count as teams even for an upload that's named after them. */
  readonly sectionLike: ReadonlySet<string>;
  /** This run's `--answer roster=…`. */
  readonly rosterAnswer?: string | undefined;
}

/** Returns an upload's record as of this run. A new upload has a provisional one. */
export function decideAuthors(
  upload: Authorship,
  { isAssigned = false, ...evidence }: AuthorEvidence,
  context: TeamContext,
): Authorship {
  const { teams, regrouped, rosterAnswer } = context;
  const next = { ...upload, ...evidence };
  const isMatchedAnew = hasOtherSender(upload, evidence, teams);
  const isPlain = upload.decidedBy === 'evidence' && !upload.isDisputed;
  const hasNewSender = evidence.senders.some((id) => !upload.authors.includes(id));
  const startsOver = isMatchedAnew
    ? isAssigned || (isPlain && !upload.team && hasNewSender)
    : isPlain && needsGroups(next, context);
  const { authors, decidedBy, isDisputed } = upload;
  const previous = { authors, decidedBy, isDisputed, team: upload.team };
  const formerTeam = decidedBy || isMatchedAnew ? undefined : findFormerTeam(evidence, context);
  if (formerTeam)
    return { ...next, authors: formerTeam, decidedBy: 'evidence', isDisputed: true, previous };
  if (!decidedBy || startsOver) return decideFirst(next, evidence, context);

  const involved = [...authors, ...evidence.senders, ...teams.listAuthors(evidence)];
  if (!isMatchedAnew && !involved.some((id) => regrouped.has(id)))
    return checkNames(upload, next, teams);
  if (rosterAnswer && rosterAnswer !== 'current' && upload.previous)
    return { ...next, ...upload.previous, previous: undefined };
  const mayFollowRoster =
    rosterAnswer !== undefined && isPlain && !isMatchedAnew && evidence.team === upload.team;
  const revised = compareWithRoster(next, mayFollowRoster, teams);
  return checkNames(upload, { ...revised, previous }, teams);
}

/** Returns the evidence about an upload that isn't matched to anyone in this run's download. */
export function recallEvidence(upload: Authorship, teams: RosterTeams): AuthorEvidence {
  const { senders, team, authors, named, clue } = upload;
  const sender = senders.find((id) => teams.has(id));
  // A team that has lost its name is recognized by its members.
  const isGone = team !== '' && teams.listMembers(team).length === 0;
  const member = sender ?? (isGone ? authors.find((id) => teams.has(id)) : undefined);
  return { senders, team: member ? teams.getTeam(member) : team, named: named ?? [], clue };
}

/** Returns whether an upload only reaches its sender's group if the teacher says that it's a team. */
export function needsGroups(
  upload: Pick<Authorship, 'senders' | 'team'>,
  { teams, unconfirmed, sectionLike }: TeamContext,
): boolean {
  const { senders, team } = upload;
  if (senders.length === 0) return sectionLike.has(team);
  return (
    senders.some((id) => unconfirmed.has(id)) && !teams.areSame(senders, teams.listAuthors(upload))
  );
}

/** A sender who moves before the authors are decided leaves a team that may have written the upload. */
function findFormerTeam(
  evidence: AuthorEvidence,
  { teams, before, regrouped, rosterAnswer }: TeamContext,
): readonly string[] | undefined {
  const { senders, team, named } = evidence;
  const [sender] = senders;
  if (!sender || !before?.getTeam(sender) || rosterAnswer === undefined) return undefined;
  const hasMoved = regrouped.has(sender) && before.getTeam(sender) !== team;
  const isConfirmed = named.length > 0 && teams.areSame(named, teams.listAuthors(evidence));
  return hasMoved && !isConfirmed ? before.listTeammates(sender) : undefined;
}

function decideFirst(
  upload: Authorship,
  evidence: AuthorEvidence,
  context: TeamContext,
): Authorship {
  const { teams } = context;
  const { senders } = upload;
  const byRoster = teams.listAuthors(upload);
  // If no one in the class has sent it, the question is whose it is in the first place.
  const isDisputed = byRoster.length > 0 && !agrees(evidence.named, byRoster, teams);
  // Until a dispute is settled, no one but the sender is shown the work.
  const found =
    isDisputed && senders.length > 0 ? senders : [...new Set([...byRoster, ...senders])];
  const isCertain =
    !isDisputed && !needsGroups(upload, context) && senders.every((id) => teams.has(id));
  return {
    ...upload,
    authors: found.length > 0 ? found : upload.authors,
    decidedBy: isCertain ? 'evidence' : null,
    isDisputed,
    previous: undefined,
  };
}

/** A team that was corrected around its sender keeps the upload. Any other difference is a question. */
function compareWithRoster(upload: Authorship, mayFollow: boolean, teams: RosterTeams): Authorship {
  const { authors, named, decidedBy } = upload;
  const byRoster = teams.listAuthors(upload);
  const isUnopposed = agrees(named ?? [], byRoster, teams);
  if (agrees(byRoster, authors, teams))
    return { ...upload, isDisputed: upload.isDisputed && !isUnopposed && decidedBy !== 'answer' };
  // With none of the authors left in it, the team's name has gone to other students.
  if (!mayFollow || !isUnopposed || !byRoster.some((id) => authors.includes(id)))
    return { ...upload, isDisputed: true };
  return { ...upload, authors: [...byRoster, ...authors.filter((id) => !teams.has(id))] };
}

/** Names only count when they're new, so that the teacher is asked about them once. */
function checkNames(before: Authorship, upload: Authorship, teams: RosterTeams): Authorship {
  const named = upload.named ?? [];
  if (before.named === null || teams.areSame(before.named, named)) return upload;
  if (!agrees(named, upload.authors, teams)) return { ...upload, isDisputed: true };
  const isSupported = agrees(teams.listAuthors(upload), upload.authors, teams);
  return { ...upload, isDisputed: upload.isDisputed && !isSupported };
}

function hasOtherSender(
  upload: Authorship,
  { senders, team }: AuthorEvidence,
  teams: RosterTeams,
): boolean {
  if (senders.length === 0) return team !== recallEvidence(upload, teams).team;
  if (upload.senders.length > 0) return !teams.areSame(senders, upload.senders);
  return senders.some((id) => teams.has(id) && !upload.authors.includes(id));
}

/** Evidence that names no one agrees with anything. */
function agrees(listed: readonly string[], others: readonly string[], teams: RosterTeams): boolean {
  return listed.length === 0 || teams.areSame(listed, others);
}
