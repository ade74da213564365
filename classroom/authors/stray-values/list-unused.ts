import { escapeControlChars } from '../../../text/index.ts';
import { isBlankValue } from '../../inputs/assignment/roster-cells.ts';
import { formatNameList } from '../../inputs/common/format-name-list.ts';
import type { Question } from '../../store/questions.ts';
import { isExpectedFile } from '../../uploads/unpacking/side-file.ts';
import type { ClassSubmissions } from '../attempts/class-submissions.ts';
import { listMissing } from '../attempts/describe-attempt.ts';
import { toNamePattern } from '../attempts/file-patterns.ts';
import { hasOnlyUnrelatedFiles } from '../attempts/find-exercise-files.ts';
import { listUngradedFiles } from './ask-about-ungraded-files.ts';

/**
 * Lists the columns and kinds of files that were neither used nor expected, unless a question or
 * answer already covers them.
 */
export function listUnused(
  { learners, looseFiles, unparsed }: ClassSubmissions,
  exercises: readonly string[],
  questions: readonly Question[],
): string[] {
  const isAsked = (subject: string) => questions.some((question) => question.subject === subject);
  const covered = unparsed.filter(({ isResolved, subject }) => isResolved || isAsked(subject));
  const settled = new Set(covered.map(({ source }) => source));
  const columns = unparsed
    .filter(({ origin, text }) => origin === 'roster' && !isBlankValue(text))
    .map(({ subject }) => subject);
  const countKinds = (files: Iterable<readonly [name: string, kind: string]>) => {
    const unused = [...new Map(files)].filter(
      ([name, kind]) =>
        !isExpectedFile(name) && !settled.has(kind) && !settled.has(toNamePattern(name)),
    );
    return [...Map.groupBy(unused, ([, kind]) => kind)].map(([kind, { length }]) =>
      length > 1 ? `${kind} (${length})` : kind,
    );
  };
  // Work that can't be graded is reported elsewhere, with its cause.
  const graded = learners.filter(
    ({ attempts }) =>
      !hasOnlyUnrelatedFiles(attempts, exercises) &&
      attempts.every((attempt) => listMissing(attempt, exercises, 'not-gradable').length === 0),
  );
  const lists = {
    'in the roster': [...new Set(columns)]
      .filter((name) => !settled.has(name))
      .map((name) => `"${name}"`),
    'next to the submissions': countKinds(looseFiles.map(({ name }) => [name, name])),
    'in the submissions': countKinds(
      graded.flatMap((learner) =>
        listUngradedFiles(learner).map(
          ({ name }) => [name, toNamePattern(name, [learner])] as const,
        ),
      ),
    ),
  };
  return Object.entries(lists).flatMap(([where, names]) =>
    names.length > 0 ? escapeControlChars(`Unused ${where}: ${formatNameList(names)}.`) : [],
  );
}
