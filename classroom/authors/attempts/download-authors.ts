// Takes a download's uploads to the author log. The matching has only said who sent each one, or
// which team it names.

import type { Answers } from '../../inputs/assignment/answers.ts';
import type { RosterLearner } from '../../inputs/assignment/roster-learner.ts';
import { mentions } from '../../inputs/assignment/vocabulary.ts';
import type { Addition } from '../../store/adjustments.ts';
import { type Authorship, getUploadPath, isSettledAndShared } from '../../store/authorship.ts';
import type { LocatedAttempt } from '../../uploads/unpacking/attempt.ts';
import { listNewSignatures } from '../../uploads/unpacking/signature.ts';
import type { Submission } from '../../uploads/unpacking/submission.ts';
import { type AuthorAnswer, applyAuthorAnswers } from '../authorship/author-answers.ts';
import { AuthorLog, type FoundUpload } from '../authorship/author-log.ts';
import type { TeamContext } from '../authorship/decide-authors.ts';
import { EvidenceReader, type UploadClues } from '../authorship/read-evidence.ts';
import { RosterTeams } from '../authorship/roster-teams.ts';
import type { MatchedLearner } from '../matching/match-learners.ts';
import { decideAdditions, getAddedPath } from './added-work.ts';
import type { GroupMeaning, LoadedAttempt, Partner } from './class-submissions.ts';
import type { AttemptUploads } from './read-uploads.ts';
import { isEmpty } from './sort-attempts.ts';
import { thresholds } from './thresholds.ts';
import { getUploadKey } from './upload-history.ts';

/** What a class has stored about authors, under this run's student ids. */
export interface AuthorHistory {
  readonly uploads: readonly Authorship[];
  /** The teams of the last run. */
  readonly teams: RosterTeams;
  /** The work from `class add` that hasn't been taken back. */
  readonly additions: readonly Addition[];
}

/** What the teacher has said about teams and authors in this run. */
export interface AuthorOptions {
  readonly groups?: GroupMeaning | undefined;
  readonly rosterAnswer?: string | undefined;
  readonly authorAnswers?: readonly AuthorAnswer[] | undefined;
}

/** A download whose entries have been read and matched. */
export interface MatchedDownload {
  readonly learners: readonly MatchedLearner[];
  readonly submissions: readonly Submission[];
  readonly getUploads: (attempt: LocatedAttempt) => AttemptUploads;
  /** The submissions that match no one, but whose authors are on record. */
  readonly recognized: ReadonlySet<Submission>;
  /** The words of the assignment's title. */
  readonly title: string;
  readonly answers: Answers;
}

export const noAuthorHistory: AuthorHistory = {
  uploads: [],
  teams: new RosterTeams([]),
  additions: [],
};

/** Lists the authors on record for each submission, in case it no longer matches anyone. */
export function listKnownAuthors(
  { submissions, getUploads }: Pick<MatchedDownload, 'submissions' | 'getUploads'>,
  stored: readonly Authorship[],
  roster: readonly RosterLearner[],
): Map<Submission, string[]> {
  const known = new Map<Submission, string[]>();
  if (stored.length === 0) return known;
  const ids = new Set(roster.map(({ id }) => id));
  const log = new AuthorLog(stored, listPaths({ submissions, getUploads }));
  for (const submission of submissions) {
    const records = listUploads(submission, getUploads).map((one) =>
      log.findUnmatched(toFound(one)),
    );
    const authors = records.map((one) =>
      one && isSettledAndShared(one) ? one.authors.filter((id) => ids.has(id)) : [],
    );
    if (authors.length > 0 && authors.every(({ length }) => length > 0))
      known.set(submission, authors.flat());
  }
  return known;
}

/** Decides the authors of every upload that the class has ever had. Throws ClassInputError. */
export function decideAllAuthors(
  download: MatchedDownload,
  history: AuthorHistory,
  options: AuthorOptions,
  partners: readonly Partner[],
): { readonly authors: readonly Authorship[]; readonly ids: ReadonlyMap<LoadedAttempt, string> } {
  const context = createTeamContext(download.learners, history, options);
  const { teams } = context;
  const paths = [...listPaths(download), ...history.additions.map(getAddedPath)];
  const log = new AuthorLog(history.uploads, new Set(paths));
  const students = download.learners.map(({ person }) => person).filter(({ id }) => teams.has(id));
  const reader = new EvidenceReader(students, teams, download.title);
  const ids = decideDownload(download, log, context, reader, partners);
  decideAdditions(history.additions, log, context, reader);
  log.decideRest(context);
  const repositories = new Set(ids.keys().filter(isRepository).map(getUploadPath));
  const { authorAnswers = [] } = options;
  const authors = applyAuthorAnswers(log.list(), authorAnswers, students, teams, repositories);
  return { ids, authors };
}

/** Collects a run's teams, and what the teacher has said about them. */
export function createTeamContext(
  learners: readonly MatchedLearner[],
  history: AuthorHistory,
  { groups, rosterAnswer }: AuthorOptions,
): TeamContext {
  const teams = RosterTeams.fromLearners(
    learners.map(({ person, inRoster }) => ({ ...person, inRoster })),
  );
  const people = groups ? [] : learners.map(({ person }) => person);
  const unconfirmed = people.filter(({ group, team }) => group && team !== 'by-answer');
  const isLikeSection = (group: string): boolean =>
    mentions(group, 'section', 'lab') || teams.listMembers(group).length > thresholds.maxTeamSize;
  return {
    teams,
    before: history.teams,
    regrouped: teams.listRegrouped(history.teams),
    unconfirmed: new Set(unconfirmed.map(({ id }) => id)),
    sectionLike: new Set(unconfirmed.map(({ group }) => group).filter(isLikeSection)),
    rosterAnswer,
  };
}

/** Returns the id of each upload in the download. */
function decideDownload(
  { learners, submissions, getUploads, recognized, answers }: MatchedDownload,
  log: AuthorLog,
  context: TeamContext,
  reader: EvidenceReader,
  partners: readonly Partner[],
): Map<LoadedAttempt, string> {
  const partnersBySender = Map.groupBy(partners, ({ submitter }) => submitter);
  const matched = new Map<Submission, MatchedLearner[]>();
  for (const learner of learners) {
    for (const submission of learner.submissions) matched.getOrInsert(submission, []).push(learner);
  }
  const ids = new Map<LoadedAttempt, string>();
  for (const submission of submissions) {
    const owners = matched.get(submission) ?? [];
    if (owners.length === 0 && !recognized.has(submission)) continue;
    const senders = owners.filter(({ ownSubmissions }) => ownSubmissions?.includes(submission));
    const team = [...senders, ...owners].find(({ person }) => person.group)?.person.group ?? '';
    const isAssigned = owners.some(({ person }) => isAssignedTo(submission, person));
    for (const upload of listUploads(submission, getUploads)) {
      // A script that ignores all doubts can't be asked about partners whom the roster doesn't have.
      const isSilenced = answers.ignoresRest && !team;
      const clues: UploadClues = {
        senders: senders.map(({ person }) => person.id),
        team,
        isAssigned,
        path: upload.relativePath,
        signatures: isSilenced ? [] : listNewSignatures(upload.contents),
        partners: owners.flatMap(({ person }) => partnersBySender.get(person.id) ?? []),
      };
      ids.set(upload, log.decide(toFound(upload), owners[0] && reader.read(clues), context));
    }
  }
  return ids;
}

function isAssignedTo(
  { assignedId, assignedTeam, names }: Submission,
  person: RosterLearner,
): boolean {
  const isListed = person.entry !== person.id && names.includes(person.entry);
  return isListed || assignedId !== undefined || assignedTeam !== undefined;
}

/** Lists a submission's uploads. Platforms create an empty folder for a student who has none. */
export function listUploads(
  { attempts }: Submission,
  getUploads: MatchedDownload['getUploads'],
): LoadedAttempt[] {
  return attempts
    .map(getUploads)
    .flatMap(({ combined, uploads }) => (isEmpty(combined) ? [] : uploads));
}

function listPaths({
  submissions,
  getUploads,
}: Pick<MatchedDownload, 'submissions' | 'getUploads'>): Set<string> {
  return new Set(submissions.flatMap((one) => listUploads(one, getUploads)).map(getUploadPath));
}

function toFound(upload: LoadedAttempt): FoundUpload {
  const { name, kind, contents } = upload;
  return {
    key: getUploadKey(upload),
    name,
    path: getUploadPath(upload),
    tree: contents.tree,
    isFolder: kind === 'folder' || isRepository(upload),
    isRepository: isRepository(upload),
  };
}

function isRepository({ kind }: LoadedAttempt): boolean {
  return ['clone', 'repository', 'bundle'].includes(kind);
}
