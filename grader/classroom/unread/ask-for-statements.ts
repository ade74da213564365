import type { Arrival, Arrivals } from '../arrivals/arrival.ts';
import { settleTimes } from '../arrivals/settle-times.ts';
import type { Assignment } from '../assignment/assignment.ts';
import { suggests } from '../assignment/column-hints.ts';
import type { Question } from '../gradebook/questions.ts';
import { askOnce, type Doubt, listPenalties } from './doubts.ts';
import { names } from './list-statements.ts';
import { listReadings, type Meaning, meanings, readAsAnswered } from './meanings.ts';
import { foldLabel, labels, statuses } from './read-value.ts';
import type { Statement } from './statement.ts';

const byHand = {
  time: 'Or write the right times into the columns "submitted" and "extension" of the roster.',
  extension: 'Or give the extension with `class extend`, and grade again.',
  attempt:
    'If another upload counts, or none, first say so with `class attempt` or `class override`.',
  work: 'Or put the right work into the folder, or give points with `class override`.',
};

/** Asks for each statement that changes a grade under some meaning, by trying each meaning. */
export function askForStatements(arrivals: Arrivals, assignment: Assignment): Question[] {
  const byId = new Map(arrivals.learners.map((learner) => [learner.person.id, learner]));
  const exercises = assignment.exercises.map(({ exercise }) => exercise.id);
  const doubts = arrivals.statements.flatMap((statement): Doubt[] => {
    const learner = byId.get(statement.learner)!;
    if (readAsAnswered(statement, learner, arrivals, assignment)) return [];
    if (isOwnDate(statement, learner)) return [];
    const { subject, text, value } = statement;
    const telling = listTelling(statement, learner, arrivals, assignment);
    const otherwise = findOtherDoubt(statement, learner, assignment);
    if (telling.length === 0 && !otherwise) return [];
    const offered = value.is === 'moment' && !value.exact ? [] : telling;
    return [
      {
        subject,
        question: `What does "${subject}" mean? The course has not used it, and it can change these grades`,
        learner,
        exercises,
        evidence: `"${text.slice(0, 60)}"${learner.attempts.length > 0 ? '' : ', but no work was found'}`,
        choices: Object.fromEntries(
          [...offered, 'ignore' as const].map((meaning) => [meaning, meanings[meaning]]),
        ),
        otherwise: offered.length > 0 ? '' : (otherwise ?? byHand.time),
      },
    ];
  });
  return askOnce(doubts);
}

/** What a learner has packed or committed was written before it was handed in. Its dates are those of plans, logs and examples. */
function isOwnDate(
  { isOwn, value, subject, label, text }: Statement,
  { attempts }: Arrival,
): boolean {
  const isPacked =
    attempts.length > 0 && attempts.every(({ kind }) => kind !== 'folder' && kind !== 'typescript');
  const words = `${subject} ${text}`.replace(/timestamp/gi, '');
  const isTelling =
    suggests(words, 'submitted', 'late') || /exten/i.test(words) || labels.extension.test(label);
  return isOwn && isPacked && value.is === 'moment' && subject !== names && !isTelling;
}

/** The meanings under which the learner's grade is another. */
function listTelling(
  statement: Statement,
  learner: Arrival,
  arrivals: Arrivals,
  assignment: Assignment,
): Meaning[] {
  const now = listPenalties(learner, assignment);
  const readings = Object.entries(listReadings(statement, learner, assignment));
  return readings.flatMap(([meaning, read]) => {
    if (meaning === 'excused') return isExcusable(statement, learner) ? meaning : [];
    const [settled] = settleTimes({ ...arrivals, learners: [read] }, assignment).learners;
    const then = listPenalties(meaning === 'late' ? settled! : read, assignment);
    // A learner's own notes and names have many dates. Work cannot have come before it was made, but it can have come later.
    const isPlausible = (percent: number, at: number) =>
      statement.isOwn && !labels.extension.test(statement.label)
        ? percent > now[at]!
        : percent !== now[at];
    return then.some(isPlausible) ? (meaning as Meaning) : [];
  });
}

/** A list can excuse somebody from another week, so it tells something only beside a zero, or in so many words. */
function isExcusable({ label, text, isOwn }: Statement, { attempts }: Arrival): boolean {
  return attempts.length === 0 || (!isOwn && suggests(`${label} ${text}`, 'excused'));
}

/** What to do by hand where a statement cannot be applied, but puts the grade in doubt. */
function findOtherDoubt(
  { value, label, text, isOwn }: Statement,
  learner: Arrival,
  assignment: Assignment,
): string | undefined {
  const says = value.is === 'status' ? value.says : '';
  if (learner.attempts.length === 0) {
    const isTime = value.is === 'moment' && suggests(label, 'submitted');
    return isTime || says === 'submitted' ? byHand.work : undefined;
  }
  if (value.is === 'choice') {
    const last = learner.attempts.at(-1)!;
    const numbers = `${last.upload} ${[...last.found.files.values()]}`.match(/\d+/g) ?? ['1'];
    return numbers.map(Number).includes(value.number) ? undefined : byHand.attempt;
  }
  if (says === 'void') return isOwn ? undefined : byHand.work;
  const isLate = listPenalties(learner, assignment).some((percent) => percent > 0);
  const isExtension = says === 'extension' || statuses.extension.test(foldLabel(text));
  return isExtension && isLate ? byHand.extension : undefined;
}
