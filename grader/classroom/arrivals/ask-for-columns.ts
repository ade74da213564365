import { tellHowToAnswer } from '../assignment/answers.ts';
import type { Assignment } from '../assignment/assignment.ts';
import { type ColumnMeaning, listChoices } from '../assignment/column-meanings.ts';
import { namedFinder } from '../assignment/named-learners.ts';
import { proseColumn } from '../assignment/roster-asides.ts';
import type { Question } from '../gradebook/questions.ts';
import { nameSome } from '../pages/name-some.ts';
import type { Arrival, Arrivals } from './arrival.ts';
import { isLate, risks, type UnreadCell, type UnreadColumn } from './column-risks.ts';
import { nameLearner } from './name-learner.ts';

/** Asks about each column of the roster that was not read and could change a grade. Only those grades wait. */
export function askForColumns(arrivals: Arrivals, assignment: Assignment): Question[] {
  const exercises = assignment.exercises.map(({ exercise }) => exercise.id);
  return [
    ...listUnread(arrivals, assignment).flatMap(askForColumn),
    ...askForEarlyExtensions(arrivals, assignment),
  ].map((question) => ({ about: 'unread', exercises, ...question }));
}

/** Tells what the roster holds that had no effect. */
export function tellUnusedColumns(arrivals: Arrivals, assignment: Assignment): string[] {
  const unused = listUnread(arrivals, assignment).filter((one) => askForColumn(one).length === 0);
  const extended = arrivals.learners.filter(({ person }) => person.extension);
  const lists: [string, string[]][] = [
    ['These columns of the roster were not used', unused.map(({ name }) => `"${name}"`)],
    assignment.dueMs === null
      ? [
          'The assignment has no "due", so the extensions of these change nothing',
          extended.map(nameLearner),
        ]
      : [
          'The extensions of these end before the deadline, so the deadline counts',
          extended
            .filter((one) => endsEarly(one, assignment) && !isLate(one, assignment))
            .map(nameLearner),
        ],
  ];
  return lists.flatMap(([what, names]) => (names.length > 0 ? `${what}: ${nameSome(names)}.` : []));
}

type Asked = Pick<Question, 'learners' | 'text' | 'remedy'>;

function listUnread({ learners }: Arrivals, assignment: Assignment): UnreadColumn[] {
  const listed = learners.filter(({ inRoster }) => inRoster);
  const findNamed = namedFinder(listed.map(({ person }) => person));
  const names = new Set(listed.flatMap(({ person }) => Object.keys(person.unread ?? {})));
  return [...names].map((name) => {
    const cells = listed.map((learner) => ({ learner, text: learner.person.unread?.[name] ?? '' }));
    return { name, cells, assignment, findNamed };
  });
}

function askForColumn(column: UnreadColumn): Asked[] {
  const found = risks
    .map(({ meanings, find }) => ({
      meanings,
      cells: find(column).filter(({ learner }) => !learner.person.excused),
    }))
    .filter(({ cells }) => cells.length > 0);
  if (found.length === 0) return [];
  const cells = [
    ...new Map(found.flatMap((one) => one.cells).map((cell) => [cell.learner, cell])).values(),
  ];
  const examples = cells.map(
    ({ learner, text }) => `${nameLearner(learner)} with "${shorten(text)}"`,
  );
  const subject = column.name === proseColumn ? column.name : `column "${column.name}"`;
  const choices = found.flatMap(({ meanings, cells: own }) =>
    meanings.map((one) => offer(one, own)),
  );
  return [
    {
      learners: cells.map(({ learner }) => learner.person.id),
      text: `What does the ${subject} of the roster mean? The course did not use it, and it could change the grade of ${nameSome(examples)}.`,
      remedy: `${tellHowToAnswer(column.name, Object.assign({}, ...choices, listChoices(['ignore'])))}\nOr write what counts into the column "extension", "submitted" or "excused".`,
    },
  ];
}

/** Of a status, only some values mean that a learner gets no grade. */
function offer(meaning: ColumnMeaning, cells: readonly UnreadCell[]): Record<string, string> {
  if (meaning !== 'excused') return listChoices([meaning]);
  const values = [...new Set(cells.map(({ text }) => text))];
  return { [`excused:${values.join()}`]: 'these get no grade' };
}

function shorten(text: string): string {
  const line = text.replace(/\s+/g, ' ');
  return line.length > 60 ? `${line.slice(0, 59)}…` : line;
}

/** Such an extension is often a slip in the month or year. */
function askForEarlyExtensions({ learners }: Arrivals, assignment: Assignment): Asked[] {
  const early = learners.filter((one) => endsEarly(one, assignment) && isLate(one, assignment));
  if (early.length === 0) return [];
  return [
    {
      learners: early.map(({ person }) => person.id),
      text: `Until when do these have time? They were late, and their extension in the roster ends before the deadline: ${nameSome(early.map(nameLearner))}.`,
      remedy: 'Correct the date in the roster, or take it out. Then run `class grade` again.',
    },
  ];
}

function endsEarly({ person: { extension } }: Arrival, { dueMs }: Assignment): boolean {
  // Sheets often repeat the deadline without its seconds.
  return extension !== null && 'untilMs' in extension && extension.untilMs <= (dueMs ?? 0) - 60_000;
}
