import { groupBy } from '../../platform/index.ts';
import { makeVisible } from '../../text/index.ts';
import { type Choices, formatAnswerInstructions } from '../assignment/answers.ts';
import type { Assignment } from '../assignment/assignment.ts';
import type { LearnerSubmissions } from '../discovery/class-submissions.ts';
import { formatLearner } from '../discovery/format-learner.ts';
import { getAttemptLateness } from '../gradebook/cell.ts';
import type { Question } from '../gradebook/questions.ts';
import { formatNameList } from '../pages/format-name-list.ts';

/** Something unread that can change one learner's grade. */
export interface Doubt {
  readonly subject: string;
  /** The same for a subject. The learners follow it after a colon. */
  readonly question: string;
  readonly learner: LearnerSubmissions;
  readonly exercises: readonly string[];
  /** What was found of this learner. */
  readonly evidence: string;
  readonly choices: Choices;
  /** What the teacher can do where no choice is right. */
  readonly otherwise?: string | undefined;
}

/** One question for each subject, however many learners it concerns. */
export function askOnce(doubts: readonly Doubt[]): Question[] {
  const open = doubts.filter(({ learner }) => !learner.person.excused);
  return [...groupBy(open, ({ subject }) => subject)].map(([subject, own]) => {
    const found = own.map(({ learner, evidence }) => `${formatLearner(learner)} has ${evidence}`);
    const { ignore, ...choices } = Object.assign({}, ...own.map((doubt) => doubt.choices));
    const remedy = formatAnswerInstructions(subject, { ...choices, ...(ignore && { ignore }) });
    const held = new Map<string, string[]>();
    for (const {
      learner: { person },
      exercises,
    } of own)
      held.set(person.id, [...(held.get(person.id) ?? []), ...exercises]);
    return {
      about: 'unread',
      subject,
      learners: [...held.keys()],
      exercises: [...new Set([...held.values()].flat())],
      held: [...held],
      text: makeVisible(`${own[0]!.question}: ${formatNameList([...new Set(found)])}.`),
      remedy: [remedy, ...new Set(own.flatMap(({ otherwise }) => otherwise || []))].join('\n'),
    };
  });
}

/** What lateness costs in each attempt of a learner, in percent. */
export function listPenalties(
  { person, attempts }: LearnerSubmissions,
  assignment: Assignment,
): number[] {
  const learner = { extension: person.extension, submittedMs: null };
  return attempts.map(
    ({ time, late }) =>
      getAttemptLateness({ submittedMs: time?.ms, late }, learner, assignment).percentOff,
  );
}

/** Whether the learner's last attempt has a late penalty. */
export function isLate(learner: LearnerSubmissions, assignment: Assignment): boolean {
  return (listPenalties(learner, assignment).at(-1) ?? 0) > 0;
}
