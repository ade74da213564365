import { type Markup, markup } from '../../../text/index.ts';
import { isProject } from '../../inputs/assignment/project.ts';
import type { LostComment } from '../../points/adjustments/commented-files.ts';
import type { Shortfall } from '../../points/adjustments/shortfalls.ts';
import { type GradebookCell, isDecided } from '../../points/gradebook/cell.ts';
import type { Gradebook, GradebookRow } from '../../points/gradebook/gradebook.ts';
import { scalePoints } from '../../points/gradebook/points.ts';
import type { RunFailure } from '../../points/gradebook/run-failures.ts';
import { describeUncertainGrades } from '../../points/gradebook/uncertain-times.ts';
import { renderLearnerLink } from './learner-link.ts';
import { renderInlineCode, renderQuestionItem } from './question-item.ts';
import { renderTable } from './table.ts';
import { describeManualPenalty, words } from './wording.ts';

/** The input for the top sections of the class report page. */
export interface AttentionData {
  readonly gradebook: Gradebook;
  readonly lostComments?: readonly LostComment[];
  readonly stopped?: readonly RunFailure[];
  readonly shortfalls?: readonly Shortfall[];
  /** One line for each entry whose owner is unclear. */
  readonly notMatched?: readonly string[];
  /** Informational notes from `class grade`. */
  readonly notes?: readonly string[];
  /** Maps a student's id to their feedback page, relative to this page. */
  readonly links: ReadonlyMap<string, string>;
}

/**
 * Renders the top of the class report: the questions a teacher must answer, then the issues they
 * should review, then informational notes. Issues include files whose tests couldn't run
 * (`stopped`), jobs that were set aside after repeated failures, manual points, and line comments
 * that no longer match the code. An entry is a file or folder in the submissions directory.
 */
export function renderNeedsAttention(data: AttentionData): Markup {
  const { gradebook, notMatched = [], notes = [] } = data;
  const questions = [
    ...gradebook.questions,
    ...notMatched.map((text) => ({ text: `${text}.`, remedy: words.matchEntry })),
  ];
  const times = describeUncertainGrades(gradebook);
  const issueRows = renderIssueRows(data);
  const isAllClear = questions.length + times.length + issueRows.length === 0;
  return markup`${
    questions.length > 0 &&
    markup`<h2 id="questions">Questions for you</h2>
<p>Some grades depend on your answers.</p>
<ol class="questions">${questions.map(renderQuestionItem)}</ol>`
  }
${(isAllClear || times.length + issueRows.length > 0) && markup`<h2 id="look">Needs attention</h2>`}
${isAllClear && markup`<p>${notes.length > 0 ? 'Only the notes below.' : 'Nothing. Every submission was read and graded.'}</p>`}
${times.map((text) => markup`<p class="warn">${renderInlineCode(text)}</p>`)}
${issueRows.length > 0 && renderTable(['Student', 'Exercise', 'Issue'], issueRows)}
${notes.length > 0 && markup`<h2 id="notes">Notes</h2>${notes.map((text) => markup`<p>${renderInlineCode(text)}</p>`)}`}`;
}

function renderIssueRows({
  gradebook: { rows, rules },
  links,
  lostComments = [],
  stopped = [],
  shortfalls = [],
}: AttentionData): Markup[] {
  const titles = new Map(rules.exercises.map(({ id, title }) => [id, title]));
  const renderRow = (row: Pick<GradebookRow, 'learner'>, exercise: string, text: string) =>
    markup`<tr><td class="name">${renderLearnerLink(row, links)}</td><td class="name">${titles.get(exercise) ?? ''}</td><td class="text">${renderInlineCode(text)}</td></tr>`;
  const hasRoster = rows.some(({ learner }) => learner.inRoster);
  return [
    ...shortfalls.map((each) => renderRow(each, each.exercise, each.text)),
    ...stopped
      .filter(({ isResolved }) => !isResolved)
      .map((work) => renderRow(work, work.exercise, `No points. ${work.cause}`)),
    ...rows.flatMap((row) => Array.from(listIssues(row), (issue) => renderRow(row, ...issue))),
    ...lostComments.map(({ learner, exercise, text }) =>
      renderRow(rows.find((row) => row.learner.id === learner)!, exercise, words.lostComment(text)),
    ),
    ...rows
      .filter(({ learner }) => hasRoster && !learner.inRoster)
      .map((row) => renderRow(row, '', "This entry isn't in the roster.")),
  ];
}

/** The exercise is empty for an issue with the submission as a whole. */
type Issue = readonly [exercise: string, text: string];

function* listIssues({ learner, cells, excused, choice }: GradebookRow): Generator<Issue> {
  if (excused) return;
  if (learner.problem) yield ['', `Can't be read: ${learner.problem}.`];
  else if (
    learner.entry !== null &&
    cells.length > 0 &&
    cells.every(({ status }) => status === 'not-submitted')
  )
    yield ['', 'The entry contains no exercise files.'];
  for (const remark of learner.remarks) yield ['', remark];
  for (const { exercise, aside } of cells) {
    const advice = isProject({ id: exercise }) ? ' Run `class mark` to see what to do.' : '';
    if (aside !== null) yield [exercise, `Set aside: ${aside}.${advice}`];
  }
  yield* describeUngraded(cells, learner.problem !== null || learner.remarks.length > 0);
  yield* describeManualPoints(cells);
  if (choice?.value) yield ['', words.isChosen(choice.value, choice.reason)];
}

/** Describes ungraded work that no other line explains. */
function* describeUngraded(
  cells: readonly GradebookCell[],
  isExplained: boolean,
): Generator<Issue> {
  const ungraded = cells.filter((cell) => !isDecided(cell) && !cell.held && cell.aside === null);
  if (ungraded.some(({ status }) => status === 'waiting'))
    yield ['', "Grading isn't finished. Run `class grade` again."];
  for (const { exercise, status, job } of ungraded) {
    if (status === 'not-gradable' && (job !== null || !isExplained))
      yield [exercise, 'Could not be graded. Run `class mark` to see why.'];
  }
}

function* describeManualPoints(cells: readonly GradebookCell[]): Generator<Issue> {
  for (const cell of cells) {
    if (cell.override === null) continue;
    const { points, reason } = cell.override;
    yield [
      cell.exercise,
      [...describeManualPenalty(cell), words.override(points, reason)].join(' '),
    ];
  }
  for (const { exercise, groups, of } of cells) {
    for (const { group, points, reason } of groups)
      yield [exercise, `${group}: ${words.override(scalePoints(points, of), reason)}`];
  }
}
