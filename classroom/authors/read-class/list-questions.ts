import { quoteShellArg } from '../../../platform/index.ts';
import { formatAnswerInstructions } from '../../inputs/assignment/answers.ts';
import type { Assignment } from '../../inputs/assignment/assignment.ts';
import { formatNameList } from '../../inputs/common/format-name-list.ts';
import type { Question } from '../../store/questions.ts';
import { askAboutGroups } from '../attempts/ask-about-groups.ts';
import { askAboutOwners } from '../attempts/ask-about-owners.ts';
import { askAboutPermissions } from '../attempts/ask-about-permissions.ts';
import { askAboutSections, askAboutUnknownTeams } from '../attempts/ask-about-teams.ts';
import { askAboutMissingUpload, askAboutTimes } from '../attempts/ask-about-times.ts';
import type {
  ClassSubmissions,
  LearnerSubmissions,
  LoadedAttempt,
} from '../attempts/class-submissions.ts';
import { askAboutEarlyExtensions } from '../attempts/early-extensions.ts';
import { getContentKey } from '../attempts/find-exercise-files.ts';
import { formatAttempt, formatLearner } from '../attempts/format-learner.ts';
import { areNumbered, numberedNamesQuestion } from '../attempts/numbered-attempts.ts';
import { askAboutTeamFolders } from '../attempts/team-folders.ts';
import { isDefinitelyNewer } from '../attempts/upload-order.ts';
import { askAboutAuthors } from '../authorship/ask-about-authors.ts';
import { askAboutRepeatedCells } from '../stray-values/ask-about-repeated-cells.ts';
import { askAboutTimeZones } from '../stray-values/ask-about-time-zones.ts';
import { askAboutUngradedFiles } from '../stray-values/ask-about-ungraded-files.ts';
import { askAboutValues } from '../stray-values/ask-about-values.ts';

/**
 * Lists the questions for the teacher, covering every case where a grade would depend on a guess.
 * Each question names the affected students and exercises, and its `remedy` says how to answer. An
 * entry is a file or folder in the submissions directory, and an attempt is one upload of a
 * student's work.
 */
export function listQuestions(discovered: ClassSubmissions, assignment: Assignment): Question[] {
  const exercises = assignment.exercises.map(({ exercise }) => exercise.id);
  const groupQuestions = [askAboutGroups, askAboutSections, askAboutUnknownTeams].flatMap((ask) =>
    ask(discovered, exercises),
  );
  // Skip the students in these questions, because the answers determine which attempts they
  // have.
  const others = discovered.learners.filter(
    ({ person }) => !groupQuestions.some(({ learners }) => learners.includes(person.id)),
  );
  return [
    ...askAboutPermissions(discovered, assignment),
    ...groupQuestions,
    ...askAboutAuthors({
      uploads: discovered.authors,
      learners: discovered.learners.map(({ person, inRoster }) => ({ ...person, inRoster })),
      attempted: new Set(
        discovered.learners.flatMap(({ attempts }) => attempts.map(({ id }) => id!)),
      ),
      changes: new Map(),
      exercises,
    }),
    ...askAboutValues(discovered, assignment),
    ...askAboutRepeatedCells(discovered, assignment),
    ...askAboutEarlyExtensions(discovered, assignment),
    ...askAboutTeamFolders(discovered.learners, exercises),
    ...askAboutOwners(discovered, exercises),
    ...(assignment.attempts === 'last'
      ? others.flatMap((learner) => askWhichAttemptCounts(learner, exercises))
      : []),
    ...others.flatMap((learner) => askAboutTimes(learner, assignment)),
    ...others.flatMap((learner) => askAboutMissingUpload(learner, assignment)),
    ...askAboutTimeZones(discovered, assignment),
    ...askAboutUngradedFiles(discovered, exercises),
  ];
}

/**
 * Asks which attempt counts if a student's attempts at an exercise differ and their order is
 * uncertain.
 */
function askWhichAttemptCounts(
  learner: LearnerSubmissions,
  exercises: readonly string[],
): Question[] {
  const { person, attempts } = learner;
  if (attempts.length < 2 || attempts.some(({ contents }) => contents.forbidden)) return [];
  const affected = exercises.filter((id) => {
    const withExercise = attempts.filter(
      (attempt) => getContentKey(attempt, id, exercises) !== null,
    );
    const getVersion = (attempt: LoadedAttempt) =>
      getContentKey(
        attempts.find(({ number }) => number === attempt.unchangedSince?.[id]) ?? attempt,
        id,
        exercises,
      );
    const sameAsLast = withExercise.filter(
      (attempt) => getVersion(attempt) === getVersion(withExercise.at(-1)!),
    );
    const isSupersededOrSame = (older: LoadedAttempt) =>
      sameAsLast.some(
        (attempt) =>
          attempt === older ||
          (attempt.number! > older.number! && isDefinitelyNewer(attempt, older)),
      );
    return !withExercise.every(isSupersededOrSame);
  });
  if (affected.length === 0) return [];
  const choices = attempts
    .map((attempt) => `${attempt.number} is "${formatChoice(attempt, affected[0]!)}"`)
    .join(', ');
  return [
    {
      about: 'attempt',
      learners: [person.id],
      exercises: affected,
      basis: attempts.map((attempt) => identifyChoice(attempt, affected[0]!)),
      text: `Which attempt of ${formatLearner(learner)} counts? They differ in ${formatNameList(affected)}, and the course cannot tell which is the newest: ${choices}.`,
      remedy: areNumbered(attempts)
        ? `${formatAnswerInstructions(numberedNamesQuestion.subject, numberedNamesQuestion.choices)}\nOr choose for one student with \`class attempt STUDENT NUMBER --out FOLDER\`.`
        : `Choose one with \`class attempt ${quoteShellArg(person.id)} NUMBER --out FOLDER\`, or in \`class mark\`.`,
    },
  ];
}

function identifyChoice(attempt: LoadedAttempt, exercise: string): string {
  const { origin } = attempt;
  const isEarlier = origin === 'commit' || origin === 'kept';
  return isEarlier ? `${origin}:${formatAttempt(attempt)}` : locateFile(attempt, exercise);
}

function formatChoice(attempt: LoadedAttempt, exercise: string): string {
  if (attempt.origin === 'commit') return `${formatAttempt(attempt)}, an earlier commit`;
  if (attempt.origin === 'kept') return `${formatAttempt(attempt)}, from another download`;
  return locateFile(attempt, exercise);
}

function locateFile(attempt: LoadedAttempt, exercise: string): string {
  const isPacked = attempt.upload !== '' || attempt.kind === 'typescript';
  return formatAttempt(
    isPacked ? attempt : { ...attempt, upload: attempt.matches.files.get(exercise) ?? '' },
  );
}
