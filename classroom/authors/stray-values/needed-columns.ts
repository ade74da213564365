import type { Answers } from '../../inputs/assignment/answers.ts';
import { NameSearch } from '../../inputs/assignment/name-search.ts';
import type { RosterLearner } from '../../inputs/assignment/roster-learner.ts';
import type { StoredLearner } from '../../store/parse-rows.ts';
import type { TimeContext } from '../attempts/read-time.ts';
import type { UnparsedValue } from '../attempts/unparsed-value.ts';
import { collectRosterValues } from './collect-values.ts';
import { profileColumn } from './column-profile.ts';
import { couldRaiseQuestion, isAboutDeadline } from './rules.ts';

/** The roster's unparsed columns that matter to a class. */
export interface RosterColumns {
  /** Those that an answer applies to, or that say something about the deadline. */
  readonly needed: readonly string[];
  /** Those that could raise a question if a student's work were late, undated or missing. */
  readonly doubtful: readonly string[];
}

export function listRelevantColumns(
  roster: readonly RosterLearner[],
  enrolled: readonly Pick<StoredLearner, 'id' | 'entry'>[],
  assignment: TimeContext['assignment'],
  answers: Answers,
): RosterColumns {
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
  const columns = [...Map.groupBy(cells, ({ subject }) => subject)];
  const select = (test: (values: readonly UnparsedValue[]) => boolean) =>
    columns.filter(([, values]) => test(values)).map(([subject]) => subject);
  const doubtful = select(
    (values) =>
      values.some(isAnswered) ||
      [submitters, everyone].some((ids) => hasDoubtfulValue(values, ids, roster.length)),
  );
  const needed = select(
    (values) =>
      doubtful.includes(values[0]!.subject) &&
      values.some((value) => isAnswered(value) || isAboutDeadline(value)),
  );
  return { needed, doubtful };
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
