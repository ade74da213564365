import { escapeControlChars } from '../../../text/index.ts';
import { type Choices, formatAnswerInstructions } from '../../inputs/assignment/answers.ts';
import type { Assignment } from '../../inputs/assignment/assignment.ts';
import { formatNameList } from '../../inputs/common/format-name-list.ts';
import type { Question } from '../../store/questions.ts';
import { isMarkedLate } from '../../uploads/times/time-evidence.ts';
import { getDeadline, getPenalty } from '../../uploads/times/upload-time.ts';
import { type LearnerSubmissions, listUploadTimes } from './class-submissions.ts';
import { formatLearner } from './format-learner.ts';

/** A piece of unparsed input that could change one student's grade. */
export interface GradeIssue {
  readonly subject: string;
  /** The same for all issues of a subject. The affected students are appended after a colon. */
  readonly question: string;
  readonly learner: LearnerSubmissions;
  readonly exercises: readonly string[];
  /** What was found for this student. */
  readonly evidence: string;
  /** The unparsed value, if the issue is about one. */
  readonly value?: string;
  readonly choices: Choices;
  /** The number of the attempt whose time would settle it. */
  readonly attempt?: number | undefined;
  /** What the teacher can do if none of the choices is right. */
  readonly alternative?: string | undefined;
}

/** Merges issues into one question per subject, however many students it affects. */
export function toQuestions(issues: readonly GradeIssue[]): Question[] {
  const relevant = issues.filter(({ learner }) => !learner.person.excused);
  return [...Map.groupBy(relevant, ({ subject }) => subject)].map(([subject, group]) => {
    const details = group.map(
      ({ learner, evidence }) => `${formatLearner(learner)} has ${evidence}`,
    );
    const { ignore, ...choices } = Object.assign({}, ...group.map((issue) => issue.choices));
    const remedy = formatAnswerInstructions(subject, { ...choices, ...(ignore && { ignore }) });
    const byLearner = Map.groupBy(group, ({ learner }) => learner.person.id);
    const held = [...byLearner].map(([id, own]): [string, string[]] => [
      id,
      own.flatMap((one) => one.exercises),
    ]);
    return {
      about: 'unread',
      subject,
      learners: [...byLearner.keys()],
      exercises: [...new Set(held.flatMap(([, exercises]) => exercises))],
      held,
      settledBy: group.flatMap(({ learner, attempt }) =>
        attempt ? [[learner.person.id, attempt] as const] : [],
      ),
      basis: [...new Set(group.flatMap(({ value }) => value ?? []))],
      text: escapeControlChars(`${group[0]!.question}: ${formatNameList([...new Set(details)])}.`),
      remedy: [remedy, ...new Set(group.flatMap(({ alternative }) => alternative || []))].join(
        '\n',
      ),
    };
  });
}

/** Returns the late penalty, in percent, for each of a student's attempts. */
export function listLatePenalties(
  { person, attempts }: LearnerSubmissions,
  assignment: Assignment,
): number[] {
  return listUploadTimes({ person, attempts }, assignment).map(({ ms }, index) =>
    getPenalty(ms, getDeadline(person, assignment), isMarkedLate(attempts[index]!.evidence)),
  );
}

/** Checks whether the student's last attempt has a late penalty. */
export function isLate(learner: LearnerSubmissions, assignment: Assignment): boolean {
  return (listLatePenalties(learner, assignment).at(-1) ?? 0) > 0;
}
