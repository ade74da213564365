import { existsSync } from 'node:fs';
import { Answers } from '../../inputs/assignment/answers.ts';
import type { Assignment } from '../../inputs/assignment/assignment.ts';
import { ClassInputError } from '../../inputs/common/class-input-error.ts';
import type { Authorship } from '../../store/authorship.ts';
import type { StoredLearner } from '../../store/parse-rows.ts';
import type { UploadRecord } from '../../uploads/times/upload-record.ts';
import { decideAdditions, getAddedPath } from '../attempts/added-work.ts';
import type {
  ClassSubmissions,
  LearnerSubmissions,
  LoadedAttempt,
} from '../attempts/class-submissions.ts';
import { createTeamContext } from '../attempts/download-authors.ts';
import { getUploadKey, restoreUpload, type UploadHistory } from '../attempts/upload-history.ts';
import { AuthorLog } from '../authorship/author-log.ts';
import { EvidenceReader } from '../authorship/read-evidence.ts';
import { applyAnswers } from '../stray-values/apply-answers.ts';
import {
  type DiscoveryOptions,
  discoverSubmissions,
  formatTitleWords,
} from './discover-submissions.ts';

/**
 * Returns the students and uploads of a class's last run. The folder of submissions also has notes
 * and unreadable files, so it's the better source, but it may be gone or hold other work by now. A
 * student whose entries have changed gets the class's stored uploads instead.
 */
export async function rediscoverSubmissions(
  options: DiscoveryOptions,
  assignment: Assignment,
  enrolled: readonly StoredLearner[],
  history: UploadHistory,
): Promise<ClassSubmissions> {
  const found = await discoverIfPossible(options, assignment);
  const foundById = new Map(found?.learners.map((one) => [one.person.id, one]));
  const uploadsById = new Map(history.learners.map(({ id, uploads }) => [id, uploads]));
  const hidden = listTakenFrom(history);
  const learners = enrolled.map((stored) => {
    const [current, uploads = []] = [foundById.get(stored.id), uploadsById.get(stored.id)];
    return current && isUnchanged(current, stored, uploads, hidden)
      ? withoutNewCommits(current, uploads, hidden)
      : restoreLearner(stored, uploads, options);
  });
  const authors = decideAddedWork(learners, found?.authors ?? [], options, assignment);
  if (found) return { ...found, learners, authors };
  const { roster, groups, answers = new Answers() } = options;
  const noFiles = {
    skipped: [],
    looseFiles: [],
    partners: [],
    nonUtf8Names: [],
    assumesSections: false,
  };
  return applyAnswers(
    { ...noFiles, learners, authors, hasRoster: roster !== null, groups, answers },
    assignment,
  );
}

/** Returns the authors on record, and those of new work. Whatever else was `found` must wait. */
function decideAddedWork(
  learners: readonly LearnerSubmissions[],
  found: readonly Authorship[],
  options: DiscoveryOptions,
  assignment: Assignment,
): Authorship[] {
  const history = options.readAuthorHistory!(learners);
  const unrecorded = new Set(learners.flatMap(({ attempts }) => attempts.map(({ id }) => id)));
  for (const { id } of history.uploads) unrecorded.delete(id);
  const uploads = [...history.uploads, ...found.filter(({ id }) => unrecorded.has(id))];
  const log = new AuthorLog(uploads, new Set(history.additions.map(getAddedPath)));
  const context = createTeamContext(learners, history, options);
  const students = learners.map(({ person }) => person).filter(({ id }) => context.teams.has(id));
  const reader = new EvidenceReader(students, context.teams, formatTitleWords(assignment));
  decideAdditions(history.additions, log, context, reader);
  return log.list();
}

/** Lists the uploads that `class add` took its work from. It hides them, so they may have no record. */
export function listTakenFrom({ additionLog }: UploadHistory): Set<string> {
  return new Set(additionLog.flatMap(({ work }) => work?.takenFrom ?? []));
}

/** The earlier commits that the last run didn't count as attempts must wait for the next one. */
function withoutNewCommits(
  learner: LearnerSubmissions,
  uploads: readonly UploadRecord[],
  hidden: ReadonlySet<string>,
): LearnerSubmissions {
  const isKnown = (commit: LoadedAttempt) => uploads.some(({ key }) => key === commit.key);
  const attempts = learner.attempts.map((one) =>
    hidden.has(getUploadKey(one)) ? one : { ...one, commits: one.commits?.filter(isKnown) ?? [] },
  );
  return { ...learner, attempts };
}

async function discoverIfPossible(
  options: DiscoveryOptions,
  assignment: Assignment,
): Promise<ClassSubmissions | null> {
  try {
    return existsSync(options.dir) ? await discoverSubmissions(options, assignment) : null;
  } catch (error) {
    // The folder may hold anything by now. The questions that it raised stay open.
    if (error instanceof ClassInputError) return null;
    throw error;
  }
}

function isUnchanged(
  { attempts, person }: LearnerSubmissions,
  stored: StoredLearner,
  uploads: readonly UploadRecord[],
  hidden: ReadonlySet<string>,
): boolean {
  if (person.group !== stored.group) return false;
  // Older versions recorded no uploads, only the files of the last one.
  if (uploads.length === 0) return (attempts.at(-1)?.contents.tree || null) === stored.tree;
  const format = (keys: readonly string[]): string =>
    keys
      .filter((key) => !hidden.has(key))
      .sort()
      .join();
  const graded = uploads.filter(({ origin }) => !origin).map(({ key }) => key);
  return format(attempts.map(getUploadKey)) === format(graded);
}

function restoreLearner(
  { id, name, email, group, extension, excused, inRoster, problem }: StoredLearner,
  uploads: readonly UploadRecord[],
  { roster, trees, catalog }: DiscoveryOptions,
): LearnerSubmissions {
  const restore = (upload: UploadRecord): LoadedAttempt => {
    const attempt = restoreUpload(upload, trees, catalog);
    if (upload.files.length > 0) return attempt;
    // Unreadable work must not turn into a zero.
    const contents = { ...attempt.contents, problem: problem ?? 'it has no readable code' };
    return { ...attempt, contents };
  };
  const attempts = uploads
    .filter(({ origin }) => !origin)
    .map((upload) => {
      const commits = uploads.filter((one) => one.origin === 'commit' && one.path === upload.path);
      return { ...restore(upload), commits: commits.map(restore) };
    });
  const row = roster?.find((one) => one.id === id) ?? { submittedMs: null, entry: id };
  const person = { ...row, id, name, email, group, extension, excused };
  const noEntries = { submissions: [], matchReasons: [], possibleMatches: [], sideFiles: [] };
  return { ...noEntries, person, inRoster, attempts, isRestored: true };
}
