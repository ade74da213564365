import { escapeControlChars } from '../../../text/index.ts';
import { formatAnswerInstructions } from '../../inputs/assignment/answers.ts';
import type { Assignment } from '../../inputs/assignment/assignment.ts';
import { formatNameList } from '../../inputs/common/format-name-list.ts';
import type { Question } from '../../store/questions.ts';
import { isTrusted } from '../../uploads/times/upload-time.ts';
import type { SideFile } from '../../uploads/unpacking/side-file.ts';
import {
  type ClassSubmissions,
  type LearnerSubmissions,
  listUploadTimes,
} from './class-submissions.ts';
import { hasStartedWork } from './find-exercise-files.ts';
import { formatLearner } from './format-learner.ts';
import { isLate } from './grade-issues.ts';

const looseFileChoices = { ignore: 'it says nothing about any grade' } as const;

/** Holds the grades that depend on a file which the teacher has no permission to read. */
export function askAboutPermissions(
  { learners, looseFiles, answers }: ClassSubmissions,
  assignment: Assignment,
): Question[] {
  const owned = learners.flatMap((learner) =>
    learner.sideFiles.filter(({ forbidden }) => forbidden).map((file) => ({ file, learner })),
  );
  const aboutOwned = [...Map.groupBy(owned, ({ file }) => file.forbidden!.path).values()].map(
    (group) =>
      ask(
        group[0]!.file,
        group.map(({ learner }) => learner),
        assignment,
      ),
  );
  const aboutLoose = looseFiles
    .filter(({ name, forbidden }) => forbidden && !answers.getChoice(name, looseFileChoices))
    .map((file) => {
      const affected = learners.filter((learner) => mayDependOnList(learner, assignment));
      const question = ask(file, affected, assignment);
      const alternative = formatAnswerInstructions(file.name, looseFileChoices);
      return { ...question, remedy: `${question.remedy}\n${alternative}` };
    });
  return [...aboutOwned, ...aboutLoose].filter((question) => question.learners.length > 0);
}

/** A file that belongs to nobody could hold missing work, an excuse, an extension or a time. */
function mayDependOnList(learner: LearnerSubmissions, assignment: Assignment): boolean {
  if (!hasStartedWork(learner, listExercises(assignment))) return true;
  if (!assignment.late) return false;
  return isLate(learner, assignment) || !isTrusted(listUploadTimes(learner, assignment).at(-1)!);
}

function ask(
  { name, forbidden }: SideFile,
  learners: readonly LearnerSubmissions[],
  assignment: Assignment,
): Question {
  const names = formatNameList(learners.map(formatLearner));
  return {
    about: 'unread',
    subject: name,
    learners: learners.map(({ person }) => person.id),
    exercises: listExercises(assignment),
    text: escapeControlChars(
      `You have no permission to read ${forbidden!.path}, so these grades are on hold: ${names}.`,
    ),
    remedy: `${forbidden!.fix}, then run \`class grade\` again.`,
  };
}

function listExercises({ exercises }: Assignment): string[] {
  return exercises.map(({ exercise }) => exercise.id);
}
