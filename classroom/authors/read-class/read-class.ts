import { Answers } from '../../inputs/assignment/answers.ts';
import type { Assignment } from '../../inputs/assignment/assignment.ts';
import type { GradingRules } from '../../inputs/assignment/grading-rules.ts';
import type { Owner } from '../../inputs/assignment/identity.ts';
import { isDifferentAssignment } from '../../inputs/assignment/is-different-assignment.ts';
import type { Adjustment } from '../../store/adjustments.ts';
import { type Authorship, mapStudents } from '../../store/authorship.ts';
import type { ClassStore } from '../../store/class-store.ts';
import { listCurrentChanges } from '../../store/current-changes.ts';
import type { StoredLearner } from '../../store/parse-rows.ts';
import type { Question } from '../../store/questions.ts';
import {
  type ClassSubmissions,
  type GroupMeaning,
  hasAttempts,
  type KnownUploads,
  type LearnerSubmissions,
} from '../attempts/class-submissions.ts';
import { type AuthorHistory, noAuthorHistory } from '../attempts/download-authors.ts';
import type { DownloadRelation } from '../attempts/earlier-uploads.ts';
import { applyManualExtensions } from '../attempts/extensions.ts';
import { completeAttempts, type StoredTimeLookup } from '../attempts/resolve-submission-times.ts';
import { teamFolderSubject } from '../attempts/team-folders.ts';
import {
  listActiveAdditions,
  loadUploadHistory,
  type UploadHistory,
} from '../attempts/upload-history.ts';
import { RosterTeams } from '../authorship/roster-teams.ts';
import { settleExtensions } from '../authorship/settle-changes.ts';
import { type DiscoveryOptions, discoverSubmissions } from './discover-submissions.ts';
import { type Findings, listFindings } from './findings.ts';
import { RosterChange, readStoredPeople, type StoredPeople } from './roster-change.ts';

/** What a class has stored about its students, under the ids of its last run. */
export interface StoredClass {
  readonly people: StoredPeople;
  readonly uploads: UploadHistory;
  readonly learners: readonly StoredLearner[];
  readonly authors: readonly Authorship[];
  readonly extensions: readonly Adjustment<'extensions'>[];
  readonly questions: readonly Question[];
  readonly groups: GroupMeaning | undefined;
  readonly answers: Answers;
  /** Null until the class has been graded. */
  readonly rules: GradingRules | null;
}

export async function loadStoredClass(store: ClassStore, trees: string): Promise<StoredClass> {
  return {
    people: await readStoredPeople(store.data),
    uploads: await loadUploadHistory(store, trees),
    learners: await store.data.learners(),
    authors: await store.data.facts.get('authors'),
    extensions: await store.data.adjustments.listAll(['extensions']),
    questions: (await store.data.facts.get('questions')) ?? [],
    groups: await store.data.facts.get('groups'),
    answers: new Answers((await store.data.facts.get('set-up'))?.answers),
    rules: await store.data.facts.get('rules'),
  };
}

export interface ReadClassOptions extends DiscoveryOptions {
  readonly assignment: Assignment;
  readonly relation?: DownloadRelation | undefined;
}

interface ReadClassResult {
  readonly submitted: ClassSubmissions;
  readonly findings: Findings;
  readonly change: RosterChange;
  /** The stored uploads, under this run's ids. */
  readonly history: UploadHistory;
}

/** Reads the submissions and combines them with what the class has stored. Stores nothing. */
export async function readClass(
  options: ReadClassOptions,
  stored: StoredClass | undefined,
  getStoredTime?: StoredTimeLookup,
  discover: typeof discoverSubmissions = discoverSubmissions,
): Promise<ReadClassResult> {
  const { assignment, trees } = options;
  const change = new RosterChange(stored?.people, options.roster, options.answers);
  const roster = change.history.addFormer(options.roster);
  const uploads = stored?.uploads ?? { learners: [], additionLog: [], trees };
  const readAuthorHistory = (learners: readonly LearnerSubmissions[]): AuthorHistory => {
    change.setLearners(learners);
    return stored ? followAuthors(stored, change, options) : noAuthorHistory;
  };
  const knownNames = new Set(
    uploads.learners.flatMap((one) => one.uploads.flatMap(({ name }) => name.split('/'))),
  );
  const discovered = await discover(
    { ...options, roster, knownNames, readAuthorHistory },
    assignment,
  );
  change.setLearners(discovered.learners);
  // Only now can the students who aren't on the roster be followed too.
  const history = reassignUploads(uploads, change);
  const submitted = await completeAttempts(
    discovered,
    assignment,
    { ...options, history },
    getStoredTime,
  );
  const log = change.follow('extensions', stored?.extensions ?? []);
  const people = submitted.learners.map(({ person }) => person);
  const { active } = settleExtensions(
    listCurrentChanges(log, submitted.authors),
    people,
    assignment,
  );
  const extensions = new Map(active.map((one) => [one.learner, one]));
  const asked = (options.relation === 'replacement' ? [] : stored?.questions)?.map((question) => ({
    ...question,
    learners: question.learners.map((id) => change.getCurrentId(id)),
  }));
  const isSameWeek = stored && options.relation !== 'replacement';
  const gradedTeams = isSameWeek ? listGradedTeams(stored, submitted, change) : undefined;
  const findings = change.addFindings(
    listFindings(
      applyManualExtensions({ ...submitted, asked, gradedTeams }, extensions),
      assignment,
    ),
    assignment.exercises.map(({ exercise }) => exercise.id),
    listOwnersOfUnusedWork(history, submitted),
  );
  return { submitted, findings, change, history };
}

/** Leaves out the students whose team was in question, or who had no work until now. */
function listGradedTeams(
  { learners, questions }: StoredClass,
  submitted: ClassSubmissions,
  change: RosterChange,
): Map<string, string> {
  const doubted = new Set(questions.flatMap((one) => (one.about === 'groups' ? one.learners : [])));
  const withWork = new Set(submitted.learners.filter(hasAttempts).map(({ person }) => person.id));
  const graded = learners.filter(
    ({ id, entry }) =>
      !doubted.has(id) && (entry !== null || !withWork.has(change.getCurrentId(id))),
  );
  return new Map(graded.map(({ id, group }) => [change.getCurrentId(id), group]));
}

/** Gives the authors on record this run's student ids. */
function followAuthors(
  stored: StoredClass,
  change: RosterChange,
  options: ReadClassOptions,
): AuthorHistory {
  const ids = new Map(stored.uploads.learners.map((one) => [one.id, change.followUploads(one).id]));
  const getId = (id: string): string => ids.get(id) ?? change.getCurrentId(id);
  const isAnotherWeek =
    stored.rules !== null && isDifferentAssignment(stored.rules, options.assignment);
  // What was decided without `--groups` didn't depend on it, unless the groups passed for sections.
  const isConfirmed =
    !stored.groups && options.groups === 'teams' && stored.learners.some(({ group }) => group);
  const before = describeTeamSettings(isConfirmed ? { ...stored, groups: 'teams' } : stored);
  const hasNewMeaning = before !== describeTeamSettings(options);
  const uploads = stored.authors.map((upload) => {
    // What a team was granted by its name has no sender to follow if that team is split.
    const canFollow = upload.key !== '' || upload.senders.length > 0;
    const startsOver =
      isAnotherWeek ||
      (hasNewMeaning && canFollow && upload.decidedBy === 'evidence' && !upload.isDisputed);
    return mapStudents(startsOver ? { ...upload, decidedBy: null } : upload, getId);
  });
  return {
    uploads,
    teams: RosterTeams.fromLearners(
      (isAnotherWeek ? [] : stored.learners).map((one) => ({ ...one, id: getId(one.id) })),
    ),
    additions: listActiveAdditions(change.follow('additions', stored.uploads.additionLog)),
  };
}

/** These say which groups, columns and folders are teams, so changing them is an answer about authors. */
function describeTeamSettings({
  groups,
  answers,
}: Pick<ReadClassOptions, 'groups' | 'answers'>): string {
  const given = (answers?.list() ?? []).filter(
    ([subject, answer]) =>
      subject === teamFolderSubject ||
      /^team of /i.test(subject) ||
      /^(?:team|partner|per-section)\b/.test(answer),
  );
  return JSON.stringify([groups, given.sort()]);
}

function listOwnersOfUnusedWork(history: UploadHistory, { learners }: ClassSubmissions): Owner[] {
  const used = new Set(learners.flatMap(({ attempts }) => attempts.map(({ key }) => key)));
  return history.learners
    .filter(({ uploads }) => uploads.some(({ key }) => !used.has(key)))
    .flatMap(({ owner }) => owner ?? []);
}

/** Moves the uploads to this run's student ids. */
function reassignUploads(
  stored: Omit<UploadHistory, 'additions'>,
  change: RosterChange,
): UploadHistory {
  const learners = new Map<string, KnownUploads>();
  for (const each of stored.learners) {
    const next = change.followUploads(each);
    // An unmatched entry can turn out to be from a student who has uploads of their own.
    const known = learners.get(next.id);
    learners.set(
      next.id,
      known?.uploads.length ? { ...known, uploads: [...known.uploads, ...next.uploads] } : next,
    );
  }
  const additionLog = change.follow('additions', stored.additionLog);
  const additions = listActiveAdditions(additionLog);
  return { learners: [...learners.values()], additions, additionLog, trees: stored.trees };
}
