import { groupBy } from '../../platform/index.ts';
import type { Answers } from '../assignment/answers.ts';
import type { RosterLearner } from '../assignment/roster-learner.ts';
import { NameSearch } from '../matching/name-search.ts';
import type { StoredLearner } from '../store/parse-rows.ts';
import { collectRosterValues } from './collect-values.ts';
import { profileColumn } from './column-profile.ts';
import type { TimeContext } from './read-time.ts';
import { couldRaiseQuestion } from './rules.ts';
import type { UnparsedValue } from './unparsed-value.ts';

/**
 * Lists the roster's unparsed columns that an answer applies to, or that could raise a question.
 * That includes questions about work that arrives later, when the roster file may be out of reach.
 */
export function listNeededColumns(
  roster: readonly RosterLearner[],
  enrolled: readonly Pick<StoredLearner, 'id' | 'entry'>[],
  assignment: TimeContext['assignment'],
  answers: Answers,
): string[] {
  const learners = roster.map((person) => ({ person }));
  const everyone = new Set(roster.map(({ id }) => id));
  const submitters = new Set(
    enrolled.filter(({ id, entry }) => entry !== null && everyone.has(id)).map(({ id }) => id),
  );
  const isAnswered = ({ subject, text }: UnparsedValue) =>
    answers.listForValue(subject, text).some(({ meaning }) => meaning !== 'ignore');
  const cells = collectRosterValues(learners, new NameSearch(learners), assignment).filter(
    ({ noteKind }) => !noteKind,
  );
  return [...groupBy(cells, ({ subject }) => subject)]
    .filter(
      ([, values]) =>
        values.some(isAnswered) ||
        [submitters, everyone].some((ids) => hasDoubtfulValue(values, ids, roster.length)),
    )
    .map(([subject]) => subject);
}

function hasDoubtfulValue(
  values: readonly UnparsedValue[],
  submitterIds: ReadonlySet<string>,
  learnerCount: number,
): boolean {
  const profile = profileColumn(values, submitterIds, learnerCount);
  // If work is taken back, a value that only its student has is no longer one of those with work.
  const shared = new Set(values.filter(({ peers }) => peers!.length > 1).map(({ text }) => text));
  const valuesWithWork = new Set([...profile.valuesWithWork].filter((text) => shared.has(text)));
  const column = { ...profile, valuesWithWork };
  // Scores repeat a lot, and searching for keywords is slow.
  const distinct = new Map(values.map((one) => [`${one.mentionedIds}\n${one.text}`, one]));
  return [...distinct.values()].some((value) => couldRaiseQuestion({ value, column }));
}
