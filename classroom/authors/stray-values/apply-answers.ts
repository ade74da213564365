import type { Assignment } from '../../inputs/assignment/assignment.ts';
import { findDurationUnit } from '../../inputs/assignment/duration.ts';
import { type Meaning, meanings } from '../../inputs/assignment/meanings.ts';
import { NameSearch } from '../../inputs/assignment/name-search.ts';
import { getColumnKind } from '../../inputs/tables/column-kinds.ts';
import type { ClassSubmissions, LearnerSubmissions } from '../attempts/class-submissions.ts';
import { orderAttempts } from '../attempts/numbered-attempts.ts';
import type { UnparsedValue } from '../attempts/unparsed-value.ts';
import { collectValues } from './collect-values.ts';
import { canApply, excuse, interpret } from './meanings.ts';

/**
 * Collects the input that no parser consumed and applies the teacher's answers about it.
 */
export function applyAnswers(
  submissions: Omit<ClassSubmissions, 'unparsed'>,
  assignment: Assignment,
): ClassSubmissions {
  const { answers } = submissions;
  const search = new NameSearch(submissions.learners);
  const byId = new Map(submissions.learners.map((learner) => [learner.person.id, learner]));
  const unparsed = collectValues(submissions, search, assignment).map((value) => {
    const learner = byId.get(value.learner)!;
    const explicit = answers.listForValue(value.subject, value.text, meanings);
    const implied = answers.getText(value.subject) ? [] : getImpliedAnswer(value, learner);
    for (const { answer, meaning, isListed } of [...implied, ...explicit]) {
      const results =
        meaning === 'excused' && isListed
          ? [excuse(learner, value)]
          : interpret(meaning, value, learner, assignment);
      if (results.length !== 1 || !canApply(meaning, value)) continue;
      answers.recordOutcome(value.subject, answer, true);
      byId.set(value.learner, results[0]!);
      return { ...value, isResolved: true };
    }
    return value;
  });
  const learners = [...byId.values()].map((learner) => {
    return { ...learner, attempts: orderAttempts(learner.attempts, answers) };
  });
  return { ...submissions, learners, unparsed };
}

/**
 * A header such as `Extension (days)` needs no question, unless the student also has an extension
 * in another column.
 */
function getImpliedAnswer(
  { origin, label, noteKind }: UnparsedValue,
  { person }: LearnerSubmissions,
): { answer: string; meaning: Meaning; isListed?: boolean }[] {
  if (origin !== 'roster' || noteKind || person.extension || !findDurationUnit(label)) return [];
  const words = label.split(/[^\p{L}\d]+/u).filter((word) => !/^(?:in|en|of|)$/i.test(word));
  const isUnambiguous =
    words.length === 2 && words.some((word) => getColumnKind(word) === 'extension');
  return isUnambiguous ? [{ answer: 'extension', meaning: 'extension' }] : [];
}
