import { type Answers, formatAnswerInstructions } from '../../inputs/assignment/answers.ts';
import { formatNameList } from '../../inputs/common/format-name-list.ts';
import type { Question } from '../../store/questions.ts';
import type { LearnerSubmissions } from '../attempts/class-submissions.ts';
import { formatLearner } from '../attempts/format-learner.ts';
import type { RosterHistory } from '../people/roster-history.ts';

const subject = 'new students';
const effect = 'they had to, and get 0 points';

/**
 * Asks about students without work who weren't on the week's first roster. One roster often serves
 * the whole term, so regrading an early week picks up later arrivals.
 */
export function askAboutLateJoiners(
  learners: readonly LearnerSubmissions[],
  history: RosterHistory,
  exercises: readonly string[],
  answers?: Answers,
): Question[] {
  const first = history.rosters.find(({ length }) => length > 0) ?? [];
  const original = new Set(first.map((row) => history.findCurrent(row)?.id));
  const joined = learners.filter(({ person: { id, excused }, attempts, possibleMatches }) => {
    const isAnswered = answers?.listForValue(subject, id, { zero: effect }).length;
    const hasWork = attempts.length + possibleMatches.length > 0;
    return history.find(-1, id) && !original.has(id) && !hasWork && !excused && !isAnswered;
  });
  if (joined.length === 0) return [];
  const ids = joined.map(({ person }) => person.id);
  const text = `These students are new in the roster and submitted nothing: ${formatNameList(joined.map(formatLearner))}. Did they have to do this assignment?`;
  const instructions = formatAnswerInstructions(subject, { [`zero:${ids.join()}`]: effect });
  const remedy = `${instructions}\nOr, if they joined later, use \`class excuse STUDENT --out FOLDER\`.`;
  return [{ about: 'unread', subject, learners: ids, exercises, text, remedy }];
}
