import { dirname } from 'node:path';
import { parseLateMark } from '../../inputs/assignment/vocabulary.ts';
import { isMarkedLate } from '../../uploads/times/time-evidence.ts';
import type { MatchedLearner } from '../matching/match-learners.ts';
import { applyLateMark } from './apply-late-mark.ts';
import type { LoadedAttempt } from './class-submissions.ts';
import type { AttemptUploads } from './read-uploads.ts';
import { dropRedundantStubs } from './split-uploads.ts';

/**
 * Lists the attempts, oldest first. Those without work, such as a teammate's note, are dropped if
 * another one has work.
 */
export function sortAttempts(
  unsorted: readonly AttemptUploads[],
  learner: MatchedLearner,
): LoadedAttempt[] {
  const { person, submissions, ownSubmissions = [] } = learner;
  const hasSeveral = submissions.length > 1;
  const isTeamwork =
    hasSeveral && (person.group !== '' || submissions.length > ownSubmissions.length);
  const attempts = isTeamwork ? sortTeamAttempts(unsorted, learner) : unsorted;
  const withWork = attempts.filter(hasWork);
  const rest = attempts.filter(({ combined }) => !isEmpty(combined)).slice(-1);
  // A copy in "Late" has the same times as the original, which must stay on time.
  const isLate = ({ combined }: AttemptUploads) =>
    parseLateMark(dirname(combined.relativePath)) === true;
  const sorted = (withWork.length > 0 ? withWork : rest)
    .toSorted((a, b) => (a.combined.evidence.found?.ms ?? 0) - (b.combined.evidence.found?.ms ?? 0))
    .sort((a, b) => Number(isLate(a)) - Number(isLate(b)))
    .flatMap(({ uploads }) => uploads.map((upload) => applyLateMark(upload, learner)));
  // An untouched starter, such as a teammate's, must not replace the work in another entry.
  return hasSeveral ? dropRedundantStubs(sorted) : sorted;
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

export function hasWork({ combined: { contents }, isNotes, isDocument }: AttemptUploads): boolean {
  const isUnreadable = contents.problem !== null && !isNotes && !isDocument;
  return contents.files.size > 0 || contents.skippedFiles.length > 0 || isUnreadable;
}

/** Detects an empty folder, which platforms create for students who submit nothing. */
export function isEmpty({ contents }: LoadedAttempt): boolean {
  const { files, skippedFiles, ungradable, notes, branches, problem } = contents;
  const counts = [skippedFiles, ungradable, notes, branches].map((list) => list.length);
  return problem === null && files.size === 0 && counts.every((count) => count === 0);
}
