import type { ClassSubmissions, LearnerSubmissions } from '../discovery/class-submissions.ts';
import { findExerciseFiles, hasOnlyUnrelatedFiles } from '../discovery/find-exercise-files.ts';
import type { Question } from '../gradebook/questions.ts';
import { containsCode, isExpectedFile, type SideFile } from '../intake/side-file.ts';
import { formatNameList } from '../pages/format-name-list.ts';
import { askOnce, type Doubt } from './doubts.ts';
import { kindOfEnding, kindOfName } from './kind-of-file.ts';

/** The one answer for a kind of file that is not graded. */
const noWork = { ignore: 'these files contain no work that counts' } as const;

/** A file that was not graded can be the work for which its owner gets a zero. */
export function askBesideZeros(
  arrivals: ClassSubmissions,
  exercises: readonly string[],
): Question[] {
  const { learners, looseFiles, answers } = arrivals;
  const zeros = new Map(learners.map((learner) => [learner, listZeros(learner, exercises)]));
  const isUsual = findUsual(learners.filter((learner) => zeros.get(learner)!.length === 0));
  const strays = looseFiles
    .filter(({ name, text }) => containsCode(text ?? '') && !name.includes('_assignfeedback_'))
    .map(({ name }) => ({ name, subject: name.split('/')[0]! }));
  const doubts = learners.flatMap((learner) => {
    const own = listUngraded(learner).filter(
      ({ name, text }) =>
        !(isExpectedFile(name) || isUsual(kindOfName(name, [learner]))) || containsCode(text ?? ''),
    );
    const files = [
      ...own.map(({ name }) => ({ name, subject: kindOfEnding(name) })),
      ...(learner.attempts.length === 0 ? strays : []),
    ];
    return files.flatMap(({ name, subject }): Doubt[] => {
      if (answers.getChoice(subject, noWork) || zeros.get(learner)!.length === 0) return [];
      return [
        {
          subject,
          question:
            "Do these files contain work? They aren't graded, so the result would be 0 points",
          learner,
          exercises: zeros.get(learner)!,
          evidence: `no work on ${formatNameList(zeros.get(learner)!)}, but there is a file "${name}"`,
          choices: noWork,
          otherwise: 'Or save that work as a .ts file, or award points with `class override`.',
        },
      ];
    });
  });
  return askOnce(doubts);
}

/** The files of a learner that are neither graded nor known to be harmless. */
export function listUngraded({ attempts, sideFiles }: LearnerSubmissions): SideFile[] {
  const names = attempts.flatMap(({ name, contents, matches }) =>
    [...contents.ungradable, ...contents.skippedFiles, ...matches.unrecognized].map(
      (path) => `${name}/${path}`,
    ),
  );
  const files = [...names.map((name) => ({ name, text: null })), ...sideFiles];
  return [...new Map(files.map((file) => [file.name, file])).values()];
}

/** The exercises of which there is nothing, or only the stub. What cannot be graded is no zero. */
function listZeros(
  { attempts, possibleMatches }: LearnerSubmissions,
  exercises: readonly string[],
): string[] {
  if (possibleMatches.length > 0 || hasOnlyUnrelatedFiles(attempts, exercises)) return [];
  const files = attempts.map((attempt) => findExerciseFiles(attempt, exercises));
  return exercises.filter((id) =>
    attempts.every((attempt, at) => {
      const found = files[at]!.get(id)!;
      return 'file' in found
        ? attempt.matches.untouched.has(id)
        : found.missing === 'not-submitted';
    }),
  );
}

/** What most complete hand-ins have, such as a receipt or a report, is not there in place of an exercise. */
function findUsual(complete: readonly LearnerSubmissions[]): (kind: string) => boolean {
  const kinds = complete.map(
    (learner) => new Set(listUngraded(learner).map(({ name }) => kindOfName(name, [learner]))),
  );
  return (kind) => kinds.filter((own) => own.has(kind)).length > kinds.length / 2;
}
