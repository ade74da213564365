import type { Assignment } from '../assignment/assignment.ts';
import { findDurationUnit } from '../assignment/duration.ts';
import type { ClassSubmissions, LearnerSubmissions } from '../discovery/class-submissions.ts';
import { orderAttempts } from '../discovery/numbered-attempts.ts';
import { NameSearch } from '../matching/name-search.ts';
import { getColumnKind } from '../tables/column-kinds.ts';
import { collectValues } from './collect-values.ts';
import { excuse, interpret, type Meaning, meanings } from './meanings.ts';
import { findPartners, sharePartnersWork } from './partners.ts';
import type { UnreadValue } from './unread-value.ts';

/** Collects the input that no reader has used, and applies the teacher's answers to it. `trees` holds the learners' files. */
export function applyAnswers(
  read: Omit<ClassSubmissions, 'unparsed' | 'partners'>,
  assignment: Assignment,
  trees: string,
): ClassSubmissions {
  const { answers } = read;
  const search = new NameSearch(read.learners);
  const byId = new Map(read.learners.map((learner) => [learner.person.id, learner]));
  const unparsed = collectValues(read, search, assignment).map((value) => {
    const learner = byId.get(value.learner)!;
    const given = answers.listForValue(value.subject, value.text, meanings);
    const implied = answers.getText(value.subject) ? [] : impliedAnswer(value, learner);
    for (const { meaning, isListed } of [...implied, ...given]) {
      const results =
        meaning === 'excused' && isListed
          ? [excuse(learner, value)]
          : interpret(meaning, value, learner, assignment);
      if (results.length !== 1 || (value.isShared && meaning !== 'ignore')) continue;
      byId.set(value.learner, results[0]!);
      return { ...value, isSettled: true };
    }
    return value;
  });
  const learners = [...byId.values()].map((learner) => {
    return { ...learner, attempts: orderAttempts(learner.attempts, answers) };
  });
  const partners = findPartners(read, search, assignment, trees);
  return sharePartnersWork({ ...read, learners, unparsed, partners });
}

/** A header such as `Extension (days)` needs no question, unless the learner also has an extension in another column. */
function impliedAnswer(
  { origin, label, aside }: UnreadValue,
  { person }: LearnerSubmissions,
): { meaning: Meaning; isListed?: boolean }[] {
  if (origin !== 'roster' || aside || person.extension || !findDurationUnit(label)) return [];
  const words = label.split(/[^\p{L}\d]+/u).filter((word) => !/^(?:in|en|of|)$/i.test(word));
  const isPlain = words.length === 2 && words.some((word) => getColumnKind(word) === 'extension');
  return isPlain ? [{ meaning: 'extension' }] : [];
}
