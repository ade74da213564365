import { quoteShellArg } from '../../../platform/index.ts';
import type { Assignment } from '../../inputs/assignment/assignment.ts';
import { formatDateTime } from '../../inputs/assignment/format-date-time.ts';
import type { Question } from '../../store/questions.ts';
import type { TimeQuestion } from '../../uploads/times/upload-time.ts';
import { describeQuestion, formatTimeCommand } from '../../uploads/times/wording.ts';
import {
  hasAttempts,
  type LearnerSubmissions,
  type LoadedAttempt,
  listUploadTimes,
} from './class-submissions.ts';
import { formatLearner } from './format-learner.ts';
import { getRosterTimeSubject } from './roster-times.ts';

const downloadAgain = 'Download the submissions again, and pass them to `class grade`.';

const historyFixes: Partial<Record<TimeQuestion['kind'], string>> = {
  'incomplete-history': 'Get the full history (in a shallow clone, run `git fetch --unshallow`)',
  'unreadable-history': 'Fix that or get an ordinary clone of the repository,',
  'missing-versions': 'Clone the repository without `--filter`',
};

/** Turns the questions that `decideTime` has about a student's uploads into ones for the teacher. */
export function askAboutTimes(learner: LearnerSubmissions, assignment: Assignment): Question[] {
  const { person, attempts } = learner;
  const exercises = assignment.exercises.map(({ exercise }) => exercise.id);
  return listUploadTimes(learner, assignment).flatMap(({ question }, index): Question[] => {
    if (!question) return [];
    const attempt = attempts[index]!;
    const mayLackWork = question.kind === 'roster-is-newer';
    // With another time or newer work, a different attempt may count.
    const affected = assignment.attempts === 'best' || mayLackWork ? attempts : [attempt];
    return [
      {
        about: 'time',
        learners: [person.id],
        // Without the commits that date the work, there isn't even a provisional time.
        exercises: historyFixes[question.kind] ? exercises : [],
        attempts: affected.map(({ number }) => number!),
        settledBy: mayLackWork && person.hasWorksheetTime ? [] : [[person.id, attempt.number!]],
        text: `When did ${formatLearner(learner)} submit? ${describeQuestion(question, assignment)}`,
        remedy: describeFix(question, attempt, learner) + describeConfirmation(attempt, learner),
      },
    ];
  });
}

/** Holds back the zero of a student who has a submission in Moodle, but none in the download. */
export function askAboutMissingUpload(
  learner: LearnerSubmissions,
  assignment: Assignment,
): Question[] {
  const { id, submittedMs, hasWorksheetTime } = learner.person;
  if (hasAttempts(learner) || submittedMs === null || !hasWorksheetTime) return [];
  return [
    {
      about: 'owner',
      learners: [id],
      exercises: assignment.exercises.map(({ exercise }) => exercise.id),
      text: `Where is the work of ${formatLearner(learner)}? The worksheet shows an upload on ${formatDateTime(submittedMs, assignment)}, but none was found.`,
      remedy: `${downloadAgain} If they submitted nothing, give them 0 points with \`class override\`.`,
    },
  ];
}

function describeFix(
  { kind }: TimeQuestion,
  attempt: LoadedAttempt,
  { person, attempts }: LearnerSubmissions,
): string {
  const command = formatTimeCommand(person.id, attempts.length > 1 ? attempt.number : undefined);
  if (kind === 'roster-is-newer')
    return person.hasWorksheetTime
      ? downloadAgain
      : `${downloadAgain} If the time is for another week, set this week's with ${command}.`;
  if (historyFixes[kind])
    return `${historyFixes[kind]} and grade again, or set the time with ${command}.`;
  return person.hasWorksheetTime
    ? `Download the grading worksheet again and pass it to \`class grade\` with --roster, or set the time with ${command}.`
    : `Set the time with ${command}.`;
}

function describeConfirmation(
  attempt: LoadedAttempt,
  { person, attempts }: LearnerSubmissions,
): string {
  const isLast = attempt === attempts.findLast(({ origin }) => origin !== 'added');
  if (person.submittedMs === null || !isLast) return '';
  const answer = quoteShellArg(`${getRosterTimeSubject(attempt, person.submittedMs)}=roster`);
  return ` If the roster's time is right for this upload, grade again with:\n  --answer ${answer}`;
}
