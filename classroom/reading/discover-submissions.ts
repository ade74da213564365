import { dirname } from 'node:path';
import type { Exercise } from '../../exercises/index.ts';
import { Answers } from '../assignment/answers.ts';
import type { Assignment } from '../assignment/assignment.ts';
import type { RosterLearner } from '../assignment/roster-learner.ts';
import { parseLateMark } from '../assignment/vocabulary.ts';
import { applyLateMark } from '../discovery/apply-late-mark.ts';
import { areSections } from '../discovery/ask-about-groups.ts';
import { findAssignee, findAssignment } from '../discovery/assigned-entries.ts';
import type {
  ClassSubmissions,
  GroupMeaning,
  KnownUploads,
  LearnerSubmissions,
  LoadedAttempt,
} from '../discovery/class-submissions.ts';
import { matchWithFormerOwners } from '../discovery/former-owners.ts';
import { type AttemptUploads, readUploads } from '../discovery/read-uploads.ts';
import { dropRedundantStubs } from '../discovery/split-uploads.ts';
import {
  attachDocuments,
  isIgnored,
  isTeacherFile,
  listStrayEntries,
} from '../discovery/stray-entries.ts';
import { labelSharedWork, shareTeamFolders } from '../discovery/team-folders.ts';
import type { LocatedAttempt } from '../intake/attempt.ts';
import type { EntryLabel } from '../intake/downloads/label.ts';
import { countOwners, labelEntries } from '../intake/downloads/label-entries.ts';
import type { SubmissionEntry } from '../intake/entry.ts';
import { normalizeFileName } from '../intake/exercise-files/normalize-file-name.ts';
import { readFileLists } from '../intake/file-lists.ts';
import { findEntries } from '../intake/find-entries.ts';
import { readSideFiles } from '../intake/readers/read-side-files.ts';
import { groupSubmissions, type Submission } from '../intake/submission.ts';
import { createNameClues } from '../matching/find-learner.ts';
import type { MatchedLearner } from '../matching/match-learners.ts';
import { isMarkedLate } from '../times/time-evidence.ts';
import { applyAnswers } from '../unparsed/apply-answers.ts';

export interface DiscoveryOptions {
  /** The submissions directory, which has a file or folder (an "entry") for each submission. */
  readonly dir: string;
  /** Paths in it to exclude, such as the roster and the output directory. */
  readonly excludedPaths?: readonly string[];
  readonly roster: readonly RosterLearner[] | null;
  /**
   * The teacher's answer about the roster's groups. Until there is one, they're treated as teams.
   */
  readonly groups?: GroupMeaning | undefined;
  /** The teacher's answers to earlier questions. */
  readonly answers?: Answers;
  /** The uploads of the last run, under this roster's ids. */
  readonly knownUploads?: readonly KnownUploads[];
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
 * 4. Drops stray entries such as handouts, shares team folders among their members, and sorts each
 *    student's attempts.
 * 5. Applies the teacher's answers to earlier questions.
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
  const { labels, skipped, ignored } = await labelAllEntries(
    { ...options, roster, answers },
    assignment,
  );
  const exercises = assignment.exercises.map(({ exercise }) => exercise.id);
  const { dueMs, late, clockZone: timeZone = null } = assignment;
  const onTimeMs = dueMs === null ? undefined : dueMs + (late?.graceMinutes ?? 0) * 60_000;
  const uploadsByAttempt = new Map<LocatedAttempt, AttemptUploads>();
  const allSubmissions: Submission[] = [];
  for (const submission of groupSubmissions(labels)) {
    for (const attempt of submission.attempts)
      uploadsByAttempt.set(
        attempt,
        await readUploads(attempt, { ...options, answers, timeZone, onTimeMs }, exercises),
      );
    const allContents = submission.attempts.map(
      (attempt) => uploadsByAttempt.get(attempt)!.combined.contents,
    );
    allSubmissions.push({
      ...submission,
      ...findAssignment(submission.names, roster, answers),
      signatures: [...new Set(allContents.flatMap(({ signatures }) => [...signatures]))],
      files: allContents.flatMap(({ files }) => [...files.keys()]),
      isDocument: submission.attempts.every((attempt) => uploadsByAttempt.get(attempt)!.isDocument),
    });
  }
  const assignmentWords = [assignment.title, ...exercises].join(' ');
  const match = (people: readonly RosterLearner[] | null): MatchedLearner[] =>
    matchWithFormerOwners(allSubmissions, people, assignmentWords, options.knownUploads);
  const groupedMatches = match(roster);
  const assumesSections = !groups && areSections(groupedMatches);
  const matchedLearners = attachDocuments(
    assumesSections ? match(ungroupedRoster) : groupedMatches,
  );
  const strays = roster
    ? listStrayEntries(matchedLearners, (attempt) => uploadsByAttempt.get(attempt)!.isNotes)
    : [];
  const learners = shareTeamFolders(
    matchedLearners.filter((learner) => !strays.includes(learner)),
    dir,
    ({ attempts }) =>
      attempts.map((attempt) => fingerprint(uploadsByAttempt.get(attempt)!, exercises)).join(''),
    { answers, groups: options.roster?.some(({ group }) => group) ? undefined : groups },
  ).map((learner): LearnerSubmissions => {
    const uploads = listAttempts(learner).map((attempt) => uploadsByAttempt.get(attempt)!);
    const sorted = sortAttempts(uploads, learner).map((attempt) => ({
      ...applyLateMark(attempt, learner),
      formerTeam: learner.submissions.find((one) => one.names.includes(attempt.name))?.formerTeam,
    }));
    // An untouched starter, such as a teammate's, must not replace the work in another entry.
    const attempts = learner.submissions.length > 1 ? dropRedundantStubs(sorted) : sorted;
    return { ...learner, attempts, sideFiles: uploads.flatMap(({ sideFiles }) => sideFiles) };
  });
  const strayNames = new Set(
    strays.flatMap((learner) => learner.submissions.flatMap(({ names }) => names)),
  );
  const entries = labels.map(({ entry }) => entry).filter(({ name }) => !strayNames.has(name));
  const used = new Set([
    ...(options.excludedPaths ?? []),
    ...ignored,
    ...entries.map(({ path }) => path),
  ]);
  return applyAnswers(
    {
      learners,
      skipped: [...skipped, ...strayNames],
      looseFiles: await readSideFiles(dir, '', used),
      nonUtf8Names: entries.filter(({ encoding }) => encoding),
      hasRoster: roster !== null,
      groups,
      assumesSections,
      answers,
    },
    assignment,
    options.trees,
  );
}

/** Finds all entries and labels each with its owner, based on its name. */
async function labelAllEntries(
  {
    dir: rootDir,
    excludedPaths,
    roster,
    catalog,
    answers,
  }: DiscoveryOptions & { answers: Answers },
  { title, clockZone: timeZone = null }: Assignment,
): Promise<{ labels: EntryLabel[]; skipped: string[]; ignored: string[] }> {
  const isAnswered = ({ name }: SubmissionEntry) =>
    isIgnored(name, answers) || findAssignee(name, roster, answers) !== undefined;
  const clues = { ...createNameClues(roster, title, catalog), isAnswered };
  const { findLearner } = clues;
  const exercises = new Set(catalog.map(({ file }) => normalizeFileName(file)));
  const logins = new Set(roster?.map(({ id }) => id).filter((id) => /\p{L}/u.test(id)));
  const labels: EntryLabel[] = [];
  const skipped: string[] = [];
  const ignored: string[] = [];
  for (const directory of await findEntries(rootDir, excludedPaths ?? [], clues)) {
    const isWork = (entry: SubmissionEntry) => {
      if (isIgnored(entry.name, answers) || entry.name.includes('_assignfeedback_')) return false;
      if (findAssignee(entry.name, roster, answers)) return true;
      if (!directory.uncertain.includes(entry) && !isTeacherFile(entry.name, roster !== null))
        return true;
      return countOwners([entry.name]) > 0 || findLearner(entry) !== undefined;
    };
    const candidates = [...directory.entries, ...directory.uncertain];
    const entries = candidates.filter(isWork);
    const rest = candidates.filter((entry) => !entries.includes(entry));
    ignored.push(...rest.filter(({ name }) => isIgnored(name, answers)).map(({ path }) => path));
    // The remaining files may be lists that say who owns each entry. Don't look up entries named
    // after a student's login, because another name in their row would be a partner's.
    const rows = readFileLists(
      rest,
      entries.filter(({ name }) => !logins.has(name)),
    );
    const directoryLabels = labelEntries(entries, {
      dir: directory.dir,
      exercises,
      timeZone,
      answers,
    });
    for (const label of labelSharedWork(directoryLabels, directory, rootDir, clues))
      labels.push({ ...label, row: rows.get(label.entry.name.normalize()) });
    skipped.push(...directory.skipped, ...rest.map(({ name }) => name));
  }
  return { labels, skipped, ignored };
}

function listAttempts({ submissions }: MatchedLearner): LocatedAttempt[] {
  return submissions.flatMap(({ attempts }) => attempts);
}

function hasWork({ combined: { contents }, isNotes, isDocument }: AttemptUploads): boolean {
  const isUnreadable = contents.problem !== null && !isNotes && !isDocument;
  return contents.files.size > 0 || contents.skippedFiles.length > 0 || isUnreadable;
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

/** Detects an empty folder, which platforms create for students who submit nothing. */
function isEmpty({ contents }: LoadedAttempt): boolean {
  const { files, skippedFiles, ungradable, notes, branches, problem } = contents;
  const counts = [skippedFiles, ungradable, notes, branches].map((list) => list.length);
  return problem === null && files.size === 0 && counts.every((count) => count === 0);
}

/**
 * Members' entries come in the order of their names, which must not decide a grade. Where no time
 * says which is older, the other clues do, and as a last resort the content.
 */
function sortTeamAttempts(
  attempts: readonly AttemptUploads[],
  learner: MatchedLearner,
): AttemptUploads[] {
  const isLate = (attempt: LoadedAttempt): number =>
    Number(isMarkedLate(applyLateMark(attempt, learner).evidence) === true);
  return attempts.toSorted(
    ({ combined: a }, { combined: b }) =>
      (a.serial ?? 0) - (b.serial ?? 0) ||
      isLate(a) - isLate(b) ||
      (a.evidence.packedMs ?? 0) - (b.evidence.packedMs ?? 0) ||
      a.contents.tree.localeCompare(b.contents.tree, 'en'),
  );
}

/**
 * Lists the attempts, oldest first. Those without work, such as a teammate's note, are dropped if
 * another one has work.
 */
function sortAttempts(
  unsorted: readonly AttemptUploads[],
  learner: MatchedLearner,
): LoadedAttempt[] {
  const isTeamwork = learner.person.group !== '' && learner.submissions.length > 1;
  const attempts = isTeamwork ? sortTeamAttempts(unsorted, learner) : unsorted;
  const withWork = attempts.filter(hasWork);
  const rest = attempts.filter(({ combined }) => !isEmpty(combined)).slice(-1);
  // A copy in "Late" has the same times as the original, which must stay on time.
  const isLate = ({ combined }: AttemptUploads) =>
    parseLateMark(dirname(combined.relativePath)) === true;
  return (withWork.length > 0 ? withWork : rest)
    .toSorted((a, b) => (a.combined.evidence.found?.ms ?? 0) - (b.combined.evidence.found?.ms ?? 0))
    .sort((a, b) => Number(isLate(a)) - Number(isLate(b)))
    .flatMap(({ uploads }) => uploads);
}
