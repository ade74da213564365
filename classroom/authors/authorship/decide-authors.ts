// An upload's authors are decided once, if all the evidence agrees (`decideFirst`). After that, only
// the teacher changes them, and new evidence to the contrary is a question (`review`).

import type { Authorship } from '../../store/authorship.ts';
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
  const next = { ...upload, ...evidence };
  // An answer is about the files, so it stands whomever their name matches.
  const isAnswered = upload.decidedBy === 'answer' && !isAssigned;
  if (!isAnswered && hasOtherSender(upload, evidence, context.teams))
    return isAssigned || followsSender(upload, evidence)
      ? decideFirst(next, context)
      : revise(upload, next, false, context);
  if (!upload.decidedBy) return disputeMove(upload, next, context) ?? decideFirst(next, context);
  // A sender who joins one of the week's teams has moved, whether or not `--groups` is known yet.
  const hasJoined = next.team !== upload.team && context.before?.hasTeams();
  const awaitsGroups = isPlain(upload) && !hasJoined && needsGroups(next, context);
  return awaitsGroups ? decideFirst(next, context) : review(upload, next, context);
}

/**
 * Takes a new upload that starts from an answer about another one. The teacher hasn't seen it, so it
 * only gets the same authors if its names, or else its sender's team, agree with the answer, or if it
 * repeats the very names that the teacher was asked about.
 */
export function compareWithAnswer(
  upload: Authorship,
  evidence: AuthorEvidence,
  teams: RosterTeams,
): Authorship {
  const { named, senders, team } = evidence;
  const byRoster = teams.listAuthors(evidence);
  const contradictsRoster = !agrees(named, byRoster, teams);
  const repeatsNames = contradictsRoster && teams.areSame(named, upload.named ?? []);
  const isCovered =
    repeatsNames || teams.areSame(named.length > 0 ? named : byRoster, upload.authors);
  return {
    ...upload,
    ...(hasOtherSender(upload, evidence, teams) && { senders, team }),
    decidedBy: isCovered && contradictsRoster ? 'answer' : 'evidence',
    isDisputed: upload.isDisputed || !isCovered,
  };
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

/** Returns whether the evidence alone has decided an upload's authors. */
function isPlain({ decidedBy, isDisputed }: Authorship): boolean {
  return decidedBy === 'evidence' && !isDisputed;
}

/** Work that no team shares simply belongs to whomever it matches now. */
function followsSender(upload: Authorship, { senders }: AuthorEvidence): boolean {
  const hasNewSender = senders.some((id) => !upload.authors.includes(id));
  return !upload.decidedBy || (isPlain(upload) && !upload.team && hasNewSender);
}

function getDecision({ authors, decidedBy, isDisputed, team }: Authorship): Authorship['previous'] {
  return { authors, decidedBy, isDisputed, team };
}

/** A sender who moves before the authors are decided leaves a team that may have written the upload. */
function disputeMove(
  upload: Authorship,
  next: Authorship,
  { teams, before, regrouped, rosterAnswer }: TeamContext,
): Authorship | undefined {
  const [sender] = next.senders;
  if (!sender || !before?.getTeam(sender) || rosterAnswer === undefined) return undefined;
  const named = next.named ?? [];
  const hasMoved = regrouped.has(sender) && before.getTeam(sender) !== next.team;
  const isConfirmed = named.length > 0 && teams.areSame(named, teams.listAuthors(next));
  if (!hasMoved || isConfirmed) return undefined;
  const authors = before.listTeammates(sender);
  const previous = getDecision(upload);
  return { ...next, authors, decidedBy: 'evidence', isDisputed: true, previous };
}

/** Checks decided authors against whatever is new: the roster's teams, or the upload's names. */
function review(upload: Authorship, next: Authorship, context: TeamContext): Authorship {
  const { teams, regrouped, rosterAnswer } = context;
  const involved = [...upload.authors, ...next.senders, ...teams.listAuthors(next)];
  if (!involved.some((id) => regrouped.has(id))) return checkNames(upload, next, teams);
  const mayFollow = rosterAnswer !== undefined && isPlain(upload) && next.team === upload.team;
  return revise(upload, next, mayFollow, context);
}

/** Applies changed teams to an upload, or takes the last change back for `roster=previous`. */
function revise(
  upload: Authorship,
  next: Authorship,
  mayFollow: boolean,
  { teams, rosterAnswer = 'current' }: TeamContext,
): Authorship {
  if (rosterAnswer !== 'current' && upload.previous)
    return { ...next, ...upload.previous, previous: undefined };
  const revised = compareWithRoster(next, mayFollow, teams);
  return checkNames(upload, { ...revised, previous: getDecision(upload) }, teams);
}

function decideFirst(upload: Authorship, context: TeamContext): Authorship {
  const { teams } = context;
  const { senders } = upload;
  const byRoster = teams.listAuthors(upload);
  // If no one in the class has sent it, the question is whose it is in the first place.
  const isDisputed = byRoster.length > 0 && !agrees(upload.named ?? [], byRoster, teams);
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
