import { type Markup, markup } from '../../text/index.ts';
import type { LostComment } from '../adjustments/commented-files.ts';
import { isDecided } from '../gradebook/cell.ts';
import type { Gradebook, GradebookRow } from '../gradebook/gradebook.ts';
import { scalePoints } from '../gradebook/points.ts';
import type { StoppedWork } from '../gradebook/stopped.ts';
import { learnerLink, nameRow } from './learner-link.ts';
import { questionItem, withCode } from './question-item.ts';
import { table } from './table.ts';
import { tellUnsureGrades, tellUnsureTimes } from './tell-times.ts';
import { tellPenalty, words } from './wording.ts';

/** What the top of a class's page is made from. */
export interface LookFacts {
  readonly gradebook: Gradebook;
  readonly lostComments?: readonly LostComment[];
  readonly stopped?: readonly StoppedWork[];
  /** Entries of which it is not clear whose they are, a line each. */
  readonly notMatched?: readonly string[];
  /** What `class grade` said is good to know. */
  readonly notes?: readonly string[];
  /** Learner id -> their feedback page, relative to this one. */
  readonly links: ReadonlyMap<string, string>;
}

/** What a teacher must answer, should look at, and is good to know, in this order. */
export function needsALook(facts: LookFacts): Markup {
  const { gradebook, notMatched = [] } = facts;
  const questions = [
    ...gradebook.questions,
    ...notMatched.map((text) => ({ text: `${text}.`, remedy: words.matchEntry })),
  ];
  const times = tellUnsureGrades(gradebook);
  const lines = listLines(facts);
  const notes = listNotes(facts);
  const isCalm = questions.length + times.length + lines.length === 0;
  return markup`${
    questions.length > 0 &&
    markup`<h2 id="questions">Questions for you</h2>
<p>Some grades depend on your answers.</p>
<ol class="questions">${questions.map(questionItem)}</ol>`
  }
${(isCalm || times.length + lines.length > 0) && markup`<h2 id="look">Needs attention</h2>`}
${isCalm && markup`<p>${notes.length > 0 ? 'Only the notes below.' : 'Nothing. Every submission was read and graded.'}</p>`}
${times.map((text) => markup`<p class="warn">${text}</p>`)}
${lines.length > 0 && table(['Student', 'Exercise', 'Issue'], lines)}
${notes.length > 0 && markup`<h2 id="notes">Notes</h2>${notes.map((text) => markup`<p>${withCode(text)}</p>`)}`}`;
}

/** Unsure times stand under "Needs a look", and only as long as they can change a grade. */
function listNotes({ notes = [], gradebook: { rows, unsureTimes } }: LookFacts): string[] {
  const names = new Map(rows.map((row) => [row.learner.id, nameRow(row)]));
  const times = unsureTimes ? tellUnsureTimes(unsureTimes, (id) => names.get(id)) : [];
  return notes.filter((note) => !times.includes(note));
}

function listLines({
  gradebook: { rows, rules },
  links,
  lostComments = [],
  stopped = [],
}: LookFacts): Markup[] {
  const titles = new Map(rules.exercises.map(({ id, title }) => [id, title]));
  const line = (row: Pick<GradebookRow, 'learner'>, exercise: string, text: string) =>
    markup`<tr><td class="name">${learnerLink(row, links)}</td><td class="name">${titles.get(exercise) ?? ''}</td><td class="text">${withCode(text)}</td></tr>`;
  const hasRoster = rows.some(({ learner }) => learner.inRoster);
  return [
    ...stopped
      .filter(({ isSettled }) => !isSettled)
      .map((work) => line(work, work.exercise, `No points. ${work.cause}`)),
    ...rows.flatMap((row) => rowRemarks(row).map((remark) => line(row, ...remark))),
    ...lostComments.map(({ learner, exercise, text }) =>
      line(rows.find((row) => row.learner.id === learner)!, exercise, words.lostComment(text)),
    ),
    ...rows
      .filter(({ learner }) => hasRoster && !learner.inRoster)
      .map((row) => line(row, '', "This entry isn't in the roster.")),
  ];
}

/** What the teacher should know of a learner: the exercise it concerns, or none, and a sentence. */
function rowRemarks(row: GradebookRow): (readonly [string, string])[] {
  const { learner, cells, excused, choice } = row;
  const aside = cells
    .filter((cell) => cell.aside !== null)
    .map((cell) => [cell.exercise, `Set aside: ${cell.aside}.`] as const);
  const overrides = cells
    .filter((cell) => cell.override !== null)
    .map(
      (cell) =>
        [
          cell.exercise,
          [...tellPenalty(cell), words.override(cell.override!.points, cell.override!.reason)].join(
            ' ',
          ),
        ] as const,
    );
  const groups = cells.flatMap((cell) =>
    cell.groups.map(
      ({ group, points, reason }) =>
        [
          cell.exercise,
          `${group}: ${words.override(scalePoints(points, cell.of), reason)}`,
        ] as const,
    ),
  );
  if (excused) return [];
  const problem = learner.problem ? [['', `Can't be read: ${learner.problem}.`] as const] : [];
  const empty =
    learner.entry !== null &&
    !learner.problem &&
    cells.every(({ status }) => status === 'not-submitted')
      ? [['', 'The entry contains no exercise files.'] as const]
      : [];
  return [
    ...problem,
    ...empty,
    ...learner.remarks.map((text) => ['', text] as const),
    ...aside,
    ...tellUngraded(row),
    ...overrides,
    ...groups,
    ...(choice?.value ? [['', words.isChosen(choice.value, choice.reason)] as const] : []),
  ];
}

/** Work without a grade for which no other line gives the cause. */
function tellUngraded({ learner, cells }: GradebookRow): (readonly [string, string])[] {
  const open = cells.filter((cell) => !isDecided(cell) && !cell.held && cell.aside === null);
  const isTold = learner.problem !== null || learner.remarks.length > 0;
  return [
    ...(open.some(({ status }) => status === 'waiting')
      ? [['', "Grading isn't finished. Run `class grade` again."] as const]
      : []),
    ...open
      .filter(({ status, job }) => status === 'not-gradable' && (job !== null || !isTold))
      .map(
        ({ exercise }) => [exercise, 'Could not be graded. Run `class mark` to see why.'] as const,
      ),
  ];
}
