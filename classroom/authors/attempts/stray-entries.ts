// Recognizes the entries (files and folders in the submissions directory) that aren't a student's
// code, such as handouts, logs and reports. A document named after a student joins that student's
// submission. Others are dropped, unless they could be the work of a student who otherwise has
// none.
import type { Answers } from '../../inputs/assignment/answers.ts';
import type { LocatedAttempt } from '../../uploads/unpacking/attempt.ts';
import { readSideFiles } from '../../uploads/unpacking/readers/read-side-files.ts';
import { containsCode, isDocumentName, type SideFile } from '../../uploads/unpacking/side-file.ts';
import type { Submission } from '../../uploads/unpacking/submission.ts';
import type { MatchedLearner } from '../matching/match-learners.ts';
import { createDocumentOwnerFinder } from './likely-owners.ts';

/** Names of the files that teachers and platforms put next to the students' entries. */
const teacherFilePattern =
  /^_?(?:(?:sample|model|reference|muster)[ _-]?)?(?:solutions?|references?|l(?:ö|oe)sung(?:en)?|templates?|starter(?:[ _-]?code)?|stubs?|skeleton|handouts?|tests?|scripts?|reports?|summary|manifest|logs?|meta(?:data)?|instructions|rubric)(?:\.\w+)?$/i;

/** Words that mark a document as the teacher's, anywhere in its name. */
const handoutPattern =
  /template|instructions|rubric|handout|syllabus|vorlage|aufgabenstellung|模板|要求/i;

/**
 * Returns whether an entry's name shows that it isn't from a student. Without a roster, a teacher
 * may be test-grading a `reference` entry.
 */
export function isTeacherFile(name: string, hasRoster: boolean): boolean {
  return (
    teacherFilePattern.test(name) &&
    (hasRoster || /^solutions$|\.(?:txt|md|log|html|pdf)$/i.test(name))
  );
}

/** Returns whether the teacher answered `ignore` for an entry or a file type. */
export function isIgnored(subject: string, answers: Answers): boolean {
  return answers.tryParse(subject, (answer) => answer === 'ignore' || undefined) ?? false;
}

/**
 * Reads an attempt that only has text without code, such as a receipt. Returns null for any other
 * attempt.
 */
export async function readAsNotes({ parts }: LocatedAttempt): Promise<SideFile[] | null> {
  if (parts.some(({ entry }) => entry.kind !== 'unknown')) return null;
  const filesByPart = await Promise.all(
    parts.map(({ entry }) => readSideFiles(entry.path, entry.name)),
  );
  const files = filesByPart.flat();
  const isNote = ({ name, text, forbidden }: SideFile) =>
    (text === null ? forbidden !== undefined : !containsCode(text)) &&
    !/\.(?:icloud|rtf|pdf|url|gdoc|webloc)$/i.test(name);
  return files.length > 0 && files.every(isNote) ? files : null;
}

/**
 * A document about an extension or an excuse may be the teacher's, even if it's named after a
 * student.
 */
const exemptionPattern = /extension|excuse|verlängerung|entschuldig|延期|请假/i;

/** Returns whether an attempt only has documents, images or notes. */
export function isDocument({ parts }: LocatedAttempt, isNotes: boolean): boolean {
  return parts.every(
    ({ entry: { name, kind } }) =>
      kind === 'unknown' && (isNotes || isDocumentName(name)) && !exemptionPattern.test(name),
  );
}

/**
 * Attaches each unmatched document to the student it's named after, if that student submitted work.
 */
export function attachDocuments(learners: readonly MatchedLearner[]): MatchedLearner[] {
  const isUnmatchedDocument = ({ inRoster, submissions }: MatchedLearner) =>
    !inRoster &&
    submissions.every((submission) => submission.isDocument && isUnlabeled(submission));
  const findOwners = createDocumentOwnerFinder(
    learners.filter((learner) => !isUnmatchedDocument(learner)),
  );
  const ownerWarnings = listOwnerWarnings(learners);
  const submissionsByLearner = new Map(learners.map((learner) => [learner, learner.submissions]));
  for (const document of learners.filter(isUnmatchedDocument)) {
    const name = document.submissions[0]!.names[0]!;
    // A text file with only a first name may be the teacher's note about that student.
    const [owner, ...others] = findOwners(name, isDocumentName(name));
    const isAmbiguous =
      others.length > 0 || document.possibleMatches.some((warning) => ownerWarnings.has(warning));
    const hasCode = owner?.hasSharedWork || owner?.submissions.some(({ files }) => files?.length);
    if (isAmbiguous || !owner || !hasCode) continue;
    submissionsByLearner.set(owner, [...submissionsByLearner.get(owner)!, ...document.submissions]);
    submissionsByLearner.delete(document);
  }
  return [...submissionsByLearner].map(([learner, attached]) => ({
    ...learner,
    submissions: attached,
    ownSubmissions: [
      ...(learner.ownSubmissions ?? []),
      ...attached.slice(learner.submissions.length),
    ],
  }));
}

/**
 * Lists the entries that aren't submissions, such as a platform's log: those with only text or
 * documents, which can't be a roster student's missing work.
 */
export function listStrayEntries(
  learners: readonly MatchedLearner[],
  isNotes: (attempt: LocatedAttempt) => boolean,
): MatchedLearner[] {
  const ownerWarnings = listOwnerWarnings(learners);
  const hasEveryoneSubmitted = learners.every(
    ({ submissions, hasSharedWork }) => submissions.length > 0 || hasSharedWork,
  );
  const isStray = (submission: Submission) =>
    isUnlabeled(submission) &&
    (submission.attempts.every(isNotes) ||
      (submission.isDocument &&
        (hasEveryoneSubmitted || handoutPattern.test(submission.names[0]!))));
  return learners.filter(
    ({ inRoster, possibleMatches, submissions }) =>
      !inRoster &&
      !possibleMatches.some((warning) => ownerWarnings.has(warning)) &&
      submissions.every(isStray),
  );
}

/** Collects the warnings about entries that may belong to a student with no other submission. */
function listOwnerWarnings(learners: readonly MatchedLearner[]): Set<string> {
  return new Set(
    learners.flatMap(({ inRoster, possibleMatches }) => (inRoster ? possibleMatches : [])),
  );
}

/**
 * Returns whether a submission's owner is known only from its plain name. If it follows a
 * platform's naming scheme or is a team's shared work, someone did submit it.
 */
function isUnlabeled({ owners, isShared }: Submission): boolean {
  return !isShared && owners.every(({ ids, name }) => ids[0] === name);
}
