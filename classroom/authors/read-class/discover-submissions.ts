import type { Exercise } from '../../../exercises/index.ts';
import { Answers } from '../../inputs/assignment/answers.ts';
import type { Assignment } from '../../inputs/assignment/assignment.ts';
import { isProject } from '../../inputs/assignment/project.ts';
import { RosterIndex } from '../../inputs/assignment/roster-index.ts';
import type { RosterLearner } from '../../inputs/assignment/roster-learner.ts';
import type { LocatedAttempt } from '../../uploads/unpacking/attempt.ts';
import type { EntryLabel } from '../../uploads/unpacking/downloads/label.ts';
import { countOwners, labelEntries } from '../../uploads/unpacking/downloads/label-entries.ts';
import type { SubmissionEntry } from '../../uploads/unpacking/entry.ts';
import { normalizeFileName } from '../../uploads/unpacking/exercise-files/normalize-file-name.ts';
import { readFileLists } from '../../uploads/unpacking/file-lists.ts';
import { findEntries } from '../../uploads/unpacking/find-entries.ts';
import { readSideFiles } from '../../uploads/unpacking/readers/read-side-files.ts';
import { searchCodePages } from '../../uploads/unpacking/search-code-pages.ts';
import { groupSubmissions, type Submission } from '../../uploads/unpacking/submission.ts';
import { AnsweredEntries } from '../attempts/answered-entries.ts';
import { areSections } from '../attempts/ask-about-groups.ts';
import { findAssignee, findAssignment } from '../attempts/assigned-entries.ts';
import type { ClassSubmissions, LearnerSubmissions } from '../attempts/class-submissions.ts';
import {
  type AuthorHistory,
  type AuthorOptions,
  listKnownAuthors,
  noAuthorHistory,
} from '../attempts/download-authors.ts';
import { type AttemptUploads, readUploads } from '../attempts/read-uploads.ts';
import { shareUploads } from '../attempts/share-uploads.ts';
import { hasWork } from '../attempts/sort-attempts.ts';
import {
  attachDocuments,
  isIgnored,
  isTeacherFile,
  listStrayEntries,
} from '../attempts/stray-entries.ts';
import { formFolderTeams, labelSharedWork } from '../attempts/team-folders.ts';
import { createNameClues, listRosterNames } from '../matching/find-learner.ts';
import { type MatchedLearner, matchLearners } from '../matching/match-learners.ts';
import { labelSectionTeam } from '../matching/section-folders.ts';
import { applyAnswers } from '../stray-values/apply-answers.ts';
import { findPartners } from '../stray-values/partners.ts';

export interface DiscoveryOptions extends AuthorOptions {
  /** The submissions directory, which has a file or folder (an "entry") for each submission. */
  readonly dir: string;
  /** Paths in it to exclude, such as the roster and the output directory. */
  readonly excludedPaths?: readonly string[];
  readonly roster: readonly RosterLearner[] | null;
  /** The teacher's answers to earlier questions. */
  readonly answers?: Answers;
  /** The uploads' names in earlier runs. A name that isn't UTF-8 must keep its spelling. */
  readonly knownNames?: ReadonlySet<string>;
  /** Returns the authors on record. Those who aren't on the roster are only found among `learners`. */
  readonly readAuthorHistory?: (learners: readonly LearnerSubmissions[]) => AuthorHistory;
  /** Every exercise in the course, because students often submit their whole workspace. */
  readonly catalog: readonly Exercise[];
  /** The directory where submitted files are stored, by content hash. */
  readonly trees: string;
}

/**
 * Works out who submitted what in the submissions directory, without grading anything:
 * 1. Labels each entry (a file or folder) with the owner that its name suggests.
 * 2. Groups an owner's entries into a submission with one or more attempts (versions of the work),
 *    and reads their files.
 * 3. Matches the submissions to the roster, ignoring its groups if they're sections rather than
 *    teams.
 * 4. Drops stray entries such as handouts, and makes teams of team folders.
 * 5. Gives each upload to its authors, and sorts each student's attempts.
 * 6. Applies the teacher's answers to earlier questions.
 */
export async function discoverSubmissions(
  options: DiscoveryOptions,
  assignment: Assignment,
): Promise<ClassSubmissions> {
  const { dir, groups, answers = new Answers() } = options;
  const ungroupedRoster =
    options.roster?.map((person) =>
      person.team === 'by-answer' ? person : { ...person, group: '' },
    ) ?? null;
  const roster = groups === 'sections' ? ungroupedRoster : options.roster;
  const exercises = assignment.exercises.map(({ exercise }) => exercise.id);
  const { dueMs, late, clockZone: timeZone = null } = assignment;
  const onTimeMs = dueMs === null ? undefined : dueMs + (late?.graceMinutes ?? 0) * 60_000;
  const title = formatTitleWords(assignment);
  const { readAuthorHistory = () => noAuthorHistory } = options;
  const records = readAuthorHistory([]).uploads;
  const readAttempt = (attempt: LocatedAttempt): Promise<AttemptUploads> =>
    readUploads(attempt, { ...options, answers, timeZone, onTimeMs }, exercises);
  const answered = new AnsweredEntries(answers, roster, title, readAttempt);
  const { labels, skipped, ignored } = await labelAllEntries(
    { ...options, roster, answers },
    assignment,
    answered,
  );
  const uploadsByAttempt = new Map<LocatedAttempt, AttemptUploads>();
  const allSubmissions: Submission[] = [];
  const spellings = [...listRosterNames(roster), ...labels.map(({ entry }) => entry.name)];
  for (const submission of groupSubmissions(labels)) {
    for (const attempt of submission.attempts) {
      const found = answered.omitIgnored(await readAttempt(attempt));
      const sideFiles = searchCodePages(found.sideFiles, spellings);
      uploadsByAttempt.set(attempt, { ...found, sideFiles });
    }
    const uploads = submission.attempts.flatMap((one) => uploadsByAttempt.get(one)!.uploads);
    answered.expireAssignments(submission.names, uploads, records);
    const allContents = submission.attempts.map(
      (attempt) => uploadsByAttempt.get(attempt)!.combined.contents,
    );
    allSubmissions.push({
      ...submission,
      ...findAssignment(submission.names, roster, answers),
      signatures: [...new Set(allContents.flatMap(({ signatures }) => [...signatures]))],
      rememberedSignatures: allContents.flatMap(({ rememberedSignatures }) => [
        ...rememberedSignatures,
      ]),
      files: allContents.flatMap(({ files }) => [...files.keys()]),
      isDocument: submission.attempts.every((attempt) => uploadsByAttempt.get(attempt)!.isDocument),
    });
  }
  const read = {
    submissions: allSubmissions,
    getUploads: (one: LocatedAttempt) => uploadsByAttempt.get(one)!,
  };
  const known = listKnownAuthors(read, records, roster ?? []);
  const match = (people: readonly RosterLearner[] | null): MatchedLearner[] =>
    matchLearners(allSubmissions, people, title, known);
  const groupedMatches = match(roster);
  const assumesSections = !groups && areSections(groupedMatches);
  const matchedLearners = attachDocuments(
    assumesSections ? match(ungroupedRoster) : groupedMatches,
  );
  const strays = roster
    ? listStrayEntries(matchedLearners, (attempt) => uploadsByAttempt.get(attempt)!.isNotes)
    : [];
  const learners = formFolderTeams(
    matchedLearners.filter((learner) => !strays.includes(learner)),
    dir,
    ({ attempts }) =>
      attempts.map((attempt) => fingerprint(uploadsByAttempt.get(attempt)!, exercises)).join(''),
    { answers, groups: options.roster?.some(({ group }) => group) ? undefined : groups },
  );
  const strayNames = new Set(
    strays.flatMap((learner) => learner.submissions.flatMap(({ names }) => names)),
  );
  const entries = labels.map(({ entry }) => entry).filter(({ name }) => !strayNames.has(name));
  const used = new Set([
    ...(options.excludedPaths ?? []),
    ...ignored,
    ...entries.map(({ path }) => path),
  ]);
  const looseFiles = searchCodePages(await readSideFiles(dir, '', used), spellings);
  const download = { ...read, learners, title, answers, recognized: new Set(known.keys()) };
  const stored = readAuthorHistory(
    learners.map((one) => {
      const attempts = listAttempts(one).map((attempt) => read.getUploads(attempt).combined);
      return { ...one, attempts, sideFiles: [] };
    }),
  );
  const history = { ...stored, uploads: answered.recordExpired(stored.uploads) };
  // Partners are those who would have no work, so it takes a first pass to find them.
  const first = shareUploads(download, history, { ...options, authorAnswers: [] });
  const partners = answers.ignoresRest
    ? []
    : findPartners({ ...first, looseFiles }, assignment, options.trees);
  const isFinal = partners.length === 0 && !options.authorAnswers?.length;
  return applyAnswers(
    {
      ...(isFinal ? first : shareUploads(download, history, options, partners)),
      skipped: [...skipped, ...strayNames],
      looseFiles,
      partners,
      nonUtf8Names: entries.filter(({ encoding }) => encoding),
      hasRoster: roster !== null,
      groups,
      assumesSections,
      answers,
      isIgnoredRecord: (upload) => answered.isIgnoredRecord(upload),
    },
    assignment,
  );
}

/** Returns the words that describe the assignment, which say nothing about who wrote an upload. */
export function formatTitleWords({ title, exercises }: Assignment): string {
  return [title, ...exercises.map(({ exercise }) => exercise.id)].join(' ');
}

/** Finds all entries and labels each with its owner, based on its name. */
async function labelAllEntries(
  {
    dir: rootDir,
    excludedPaths,
    roster,
    catalog,
    answers,
    knownNames,
  }: DiscoveryOptions & { answers: Answers },
  { title, clockZone: timeZone = null, exercises: assigned }: Assignment,
  answered: AnsweredEntries,
): Promise<{ labels: EntryLabel[]; skipped: string[]; ignored: string[] }> {
  const isAnswered = ({ name }: SubmissionEntry) =>
    isIgnored(name, answers) || findAssignee(name, roster, answers) !== undefined;
  const isKnown = (entry: SubmissionEntry) => knownNames?.has(entry.name) || isAnswered(entry);
  const projects = assigned.map(({ exercise }) => exercise).filter(isProject);
  const clues = {
    ...createNameClues(roster, title, [...catalog, ...projects]),
    isAnswered,
    isKnown,
  };
  const { findLearner } = clues;
  const exercises = new Set(catalog.map(({ file }) => normalizeFileName(file)));
  const logins = new Set(roster?.map(({ id }) => id).filter((id) => /\p{L}/u.test(id)));
  const index = new RosterIndex(roster ?? [], { withTeams: true });
  const labels: EntryLabel[] = [];
  const skipped: string[] = [];
  const ignored: string[] = [];
  for (const directory of await findEntries(rootDir, excludedPaths ?? [], clues)) {
    const candidates = [...directory.entries, ...directory.uncertain];
    const ignoredEntries = await answered.listIgnored(candidates, directory.dir);
    const isWork = (entry: SubmissionEntry) => {
      if (ignoredEntries.includes(entry) || entry.name.includes('_assignfeedback_')) return false;
      if (findAssignee(entry.name, roster, answers)) return true;
      if (!directory.uncertain.includes(entry) && !isTeacherFile(entry.name, roster !== null))
        return true;
      return countOwners([entry.name]) > 0 || findLearner(entry) !== undefined;
    };
    const entries = candidates.filter(isWork);
    const rest = candidates.filter((entry) => !entries.includes(entry));
    ignored.push(...ignoredEntries.map(({ path }) => path));
    // The remaining files may be lists that say who owns each entry. Don't look up entries named
    // after a student's login, because another name in their row would be a partner's.
    const rows = readFileLists(
      rest,
      entries.filter(({ name }) => !logins.has(name)),
      listRosterNames(roster),
    );
    const directoryLabels = labelEntries(entries, {
      dir: directory.dir,
      exercises,
      timeZone,
      answers,
    });
    for (const label of labelSharedWork(directoryLabels, directory, rootDir, clues))
      labels.push({
        ...labelSectionTeam(label, index),
        row: rows.get(label.entry.name.normalize()),
      });
    skipped.push(...directory.skipped, ...rest.map(({ name }) => name));
  }
  return { labels, skipped, ignored };
}

function listAttempts({ submissions }: MatchedLearner): LocatedAttempt[] {
  return submissions.flatMap(({ attempts }) => attempts);
}

/**
 * Returns a key that is equal for attempts with the same exercise files, and empty for an attempt
 * without work.
 */
function fingerprint(attempt: AttemptUploads, exercises: readonly string[]): string {
  const { matches, path } = attempt.combined;
  const hashes = exercises.map((id) => matches.hashes.get(id));
  return hasWork(attempt) ? hashes.join('') || path : '';
}
