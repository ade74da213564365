import { formatNameList } from '../../inputs/common/format-name-list.ts';
import type { Question } from '../../store/questions.ts';
import { containsCode, isExpectedFile, type SideFile } from '../../uploads/unpacking/side-file.ts';
import type { ClassSubmissions, LearnerSubmissions } from '../attempts/class-submissions.ts';
import { toExtensionPattern, toNamePattern } from '../attempts/file-patterns.ts';
import {
  hasOnlyUnrelatedFiles,
  hasStartedWork,
  listStartedExercises,
} from '../attempts/find-exercise-files.ts';
import { type GradeIssue, toQuestions } from '../attempts/grade-issues.ts';

/** The only answer on offer for a kind of file that isn't graded. */
const noWorkChoice = { ignore: 'these files contain no work that counts' } as const;

/**
 * Asks about ungraded files of students who would score zero, since such a file may be their actual
 * work.
 */
export function askAboutUngradedFiles(
  submissions: ClassSubmissions,
  exercises: readonly string[],
): Question[] {
  const { learners, looseFiles, answers } = submissions;
  const zeros = new Map(learners.map((learner) => [learner, listZeros(learner, exercises)]));
  const isCommon = createCommonFileCheck(
    learners.filter((learner) => zeros.get(learner)!.length === 0),
  );
  const strayFiles = looseFiles
    .filter(({ name, text }) => containsCode(text ?? '') && !name.includes('_assignfeedback_'))
    .map(({ name }) => ({ name, subject: name.split('/')[0]! }));
  const issues = learners.flatMap((learner) => {
    const suspects = listUngradedFiles(learner).filter(
      ({ name, text }) =>
        !(isExpectedFile(name) || isCommon(toNamePattern(name, [learner]))) ||
        containsCode(text ?? ''),
    );
    const files = [
      ...suspects.map(({ name }) => ({ name, subject: toExtensionPattern(name) })),
      ...(hasStartedWork(learner, exercises) ? [] : strayFiles),
    ];
    return files.flatMap(({ name, subject }): GradeIssue[] => {
      if (answers.getChoice(subject, noWorkChoice) || zeros.get(learner)!.length === 0) return [];
      return [
        {
          subject,
          question:
            "Do these files contain work? They aren't graded, so the result would be 0 points",
          learner,
          exercises: zeros.get(learner)!,
          evidence: `no work on ${formatNameList(zeros.get(learner)!)}, but there is a file "${name}"`,
          choices: noWorkChoice,
          alternative: 'Or save that work as a .ts file, or award points with `class override`.',
        },
      ];
    });
  });
  return toQuestions(issues);
}

/** Lists a student's files that aren't graded. */
export function listUngradedFiles({ attempts, sideFiles }: LearnerSubmissions): SideFile[] {
  const names = attempts.flatMap(({ name, contents, matches }) =>
    [...contents.ungradable, ...contents.skippedFiles, ...matches.unrecognized].map(
      (path) => `${name}/${path}`,
    ),
  );
  const files = [...names.map((name) => ({ name, text: null })), ...sideFiles];
  return [...new Map(files.map((file) => [file.name, file])).values()];
}

/**
 * Lists the exercises for which the student submitted nothing or only the stub. Work that can't be
 * graded isn't a zero.
 */
function listZeros(
  { attempts, possibleMatches }: LearnerSubmissions,
  exercises: readonly string[],
): string[] {
  if (possibleMatches.length > 0 || hasOnlyUnrelatedFiles(attempts, exercises)) return [];
  const started = attempts.flatMap((attempt) => listStartedExercises(attempt, exercises));
  return exercises.filter((id) => !started.includes(id));
}

/**
 * Returns a check for the kinds of files that most complete submissions have, such as a receipt or
 * a report. Those aren't a substitute for an exercise.
 */
function createCommonFileCheck(complete: readonly LearnerSubmissions[]): (kind: string) => boolean {
  const kinds = complete.map(
    (learner) =>
      new Set(listUngradedFiles(learner).map(({ name }) => toNamePattern(name, [learner]))),
  );
  return (kind) => kinds.filter((learnerKinds) => learnerKinds.has(kind)).length > kinds.length / 2;
}
