import type { Submission } from '../../uploads/unpacking/submission.ts';
import type {
  ClassSubmissions,
  LearnerSubmissions,
  LoadedAttempt,
  Partner,
} from './class-submissions.ts';
import {
  type AuthorHistory,
  type AuthorOptions,
  decideAllAuthors,
  listUploads,
  type MatchedDownload,
} from './download-authors.ts';
import { sortAttempts } from './sort-attempts.ts';

/** Gives each upload to its authors, and returns the students with their attempts. */
export function shareUploads(
  download: MatchedDownload,
  history: AuthorHistory,
  options: AuthorOptions,
  partners: readonly Partner[] = [],
): Pick<ClassSubmissions, 'learners' | 'authors'> {
  const { learners } = download;
  const { authors, ids } = decideAllAuthors(download, history, options, partners);
  const byId = new Map(authors.map((one) => [one.id, one.authors]));
  const getAuthors = (upload: LoadedAttempt): readonly string[] => byId.get(ids.get(upload)!) ?? [];
  const written = new Map<string, Submission[]>();
  for (const submission of download.submissions) {
    for (const id of new Set(listUploads(submission, download.getUploads).flatMap(getAuthors)))
      written.getOrInsert(id, []).push(submission);
  }
  const authorsOfWork = learners.map((learner): LearnerSubmissions => {
    const { id } = learner.person;
    const others = (written.get(id) ?? []).filter((one) => !learner.submissions.includes(one));
    // Teammates must have their uploads in the same order.
    const shared = others.length > 0 ? written.get(id)! : [];
    const submissions = [...new Set([...shared, ...learner.submissions])];
    const found = submissions.flatMap(({ attempts }) => attempts.map(download.getUploads));
    const authored = found.flatMap((attempt) => {
      const uploads = attempt.uploads.filter((one) => getAuthors(one).includes(id));
      return uploads.length > 0
        ? { ...attempt, uploads: uploads.map((one) => ({ ...one, id: ids.get(one)! })) }
        : [];
    });
    const matchReasons = [
      ...learner.matchReasons,
      ...others.map(({ names }) => `${names[0]}: they're one of its authors`),
    ];
    const possibleMatches = learner.inRoster && authored.length > 0 ? [] : learner.possibleMatches;
    const author = { ...learner, submissions, matchReasons, possibleMatches };
    const attempts = sortAttempts(authored, author);
    return { ...author, attempts, sideFiles: found.flatMap(({ sideFiles }) => sideFiles) };
  });
  return { learners: dropAnsweredEntries(authorsOfWork, download), authors };
}

/** An unmatched entry needs no row once the teacher has named its authors. */
function dropAnsweredEntries(
  learners: readonly LearnerSubmissions[],
  { getUploads }: MatchedDownload,
): LearnerSubmissions[] {
  const hasRoster = learners.some(({ inRoster }) => inRoster);
  const answered = learners.filter(
    ({ inRoster, attempts, submissions }) =>
      hasRoster &&
      !inRoster &&
      attempts.length === 0 &&
      submissions.some((one) => listUploads(one, getUploads).length > 0),
  );
  const doubts = new Set(answered.flatMap(({ possibleMatches }) => possibleMatches));
  return learners
    .filter((one) => !answered.includes(one))
    .map((one) => ({
      ...one,
      possibleMatches: one.possibleMatches.filter((text) => !doubts.has(text)),
    }));
}
