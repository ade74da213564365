import { type Markup, markup } from '../../../text/index.ts';
import { pluralize } from '../../../text/words.ts';
import { formatDuration } from '../../inputs/assignment/duration.ts';
import { formatDateTime } from '../../inputs/assignment/format-date-time.ts';
import { type GradebookCell, isDecided } from '../../points/gradebook/cell.ts';
import {
  countFailed,
  type ExerciseSummary,
  getScoreHistogram,
} from '../../points/gradebook/class-summary.ts';
import { type Gradebook, type GradebookRow, hasGrade } from '../../points/gradebook/gradebook.ts';
import { listPenalties } from '../../points/gradebook/penalties.ts';
import { roundPoints } from '../../points/gradebook/points.ts';
import type { ReportedGoals } from '../../points/gradebook/reported-goals.ts';
import type { Copies } from '../similarity/copies.ts';
import { renderAuthorTable } from './author-table.ts';
import { describeLatePenalties } from './feedback.ts';
import { renderGoalTable } from './goal-table.ts';
import { renderLearnerLink } from './learner-link.ts';
import { type AttentionData, renderNeedsAttention } from './needs-attention.ts';
import { formatMean, renderPage, renderStats } from './page.ts';
import { renderPenaltyTables } from './penalty-tables.ts';
import { renderInlineCode } from './question-item.ts';
import { sortScript } from './sort-script.ts';
import { renderTable } from './table.ts';
import { describeCellStatus, words } from './wording.ts';

/** The input for the class report page. */
export interface ClassPageData extends AttentionData {
  readonly exercises: readonly ExerciseSummary[];
  readonly copies?: readonly Copies[];
  readonly goals?: ReportedGoals | undefined;
  /** Jobs whose only failures come from code that isn't implemented yet. */
  readonly inProgressJobs: ReadonlySet<string>;
  /** When the page was generated. */
  readonly generatedAtMs: number;
}

/**
 * Renders the teacher's HTML report: issues that need attention, each student's results, the score
 * distribution, and statistics per exercise and test.
 */
export function renderClassPage(data: ClassPageData): string {
  const { gradebook, exercises, generatedAtMs, copies = [], stopped = [], links } = data;
  const { title, count } = gradebook.rules;
  const goalTable = data.goals ? renderGoalTable(gradebook, data.goals, links) : null;
  const authorTable = renderAuthorTable(gradebook);
  const body = markup`<h1>${title}</h1>
<p class="quiet">${formatDates(gradebook.rules, generatedAtMs)}</p>
${renderSummary(gradebook)}
<nav class="quiet"><a href="#penalties">Penalties</a> · <a href="#learners">Students</a> · ${authorTable && markup`<a href="#authors">Authors</a> · `}${goalTable && markup`<a href="#goals">Goals</a> · `}${copies.length > 0 && markup`<a href="#copies">Identical files</a> · `}<a href="#points">Points</a> · <a href="#exercises">Exercises</a> · <a href="#tests">Tests</a></nav>
${renderNeedsAttention(data)}
${renderPenaltyTables(listPenalties(gradebook, stopped), links)}
<h2 id="learners">Students</h2>
${count !== 'tests' && markup`<p>${words.count[count]}</p>`}${renderLearnerTable(data)}
${authorTable}${goalTable}${renderCopies(data)}
<h2 id="points">Points</h2>
${renderHistogram(gradebook)}
<h2 id="exercises">Exercises</h2>
${renderExerciseTable(gradebook, exercises)}
<h2 id="tests">Tests most often failed or not yet implemented</h2>
${exercises.map(renderTestTable)}`;
  return renderPage(title, body, { script: sortScript });
}

function formatDates(rules: Gradebook['rules'], generatedAtMs: number): string {
  const due = rules.dueMs === null ? '' : `Due ${formatDateTime(rules.dueMs, rules)}. `;
  return `${due}Generated on ${formatDateTime(generatedAtMs, rules)}.`;
}

function renderSummary({ rows, of }: Gradebook): Markup {
  const cells = rows.flatMap((row) => row.cells);
  const count = (predicate: (cell: GradebookCell) => boolean) => cells.filter(predicate).length;
  const excused = rows.filter((row) => row.excused).length;
  return renderStats([
    ['students', rows.length],
    ['submitted', rows.filter(({ learner }) => learner.entry !== null).length],
    ...(excused > 0 ? [['excused', excused] as const] : []),
    ['late', rows.filter(hasLatePenalty).length],
    ['mean points', `${formatMean(rows.filter(hasGrade).map(({ total }) => total))} of ${of}`],
    ['exercises passed', `${count(({ status }) => status === 'passed')} of ${cells.length}`],
    ['not graded yet', count(({ status }) => status === 'waiting')],
    ['could not be graded', count(({ status }) => status === 'not-gradable')],
    ['set aside', count(({ aside }) => aside !== null)],
  ]);
}

/** Lateness is only shown if it reduced a grade. */
function hasLatePenalty(row: GradebookRow): boolean {
  return describeLatePenalties(row).length > 0;
}

function renderCopies({ copies = [], gradebook, links }: ClassPageData): Markup | null {
  if (copies.length === 0) return null;
  const titles = new Map(gradebook.rules.exercises.map(({ id, title }) => [id, title]));
  const body = copies.map(({ exercise, learners, isSolution }) => {
    const names = learners.map(
      (learner, index) => markup`${index > 0 && ', '}${renderLearnerLink({ learner }, links)}`,
    );
    return markup`<tr><td class="text">${titles.get(exercise) ?? exercise}</td><td class="text">${isSolution ? 'a course solution' : 'each other'}</td><td class="text">${names}</td></tr>`;
  });
  return markup`<h2 id="copies">Identical files</h2>
<p>These files have the same code, apart from comments and formatting. This doesn't affect any grade or show who wrote the code. Ask the students to explain it.</p>
${renderTable(['Exercise', 'Identical to', 'Students'], body)}`;
}

function renderHistogram(gradebook: Gradebook): Markup {
  const bars = getScoreHistogram(gradebook);
  const maxCount = Math.max(1, ...bars);
  const shapes = bars.map((count, index) => {
    const height = Math.round((count / maxCount) * 120);
    const x = index * 60;
    return markup`<rect x="${x + 6}" y="${140 - height}" width="48" height="${height}"/><text x="${x + 30}" y="${134 - height}" text-anchor="middle">${count || ''}</text><text x="${x + 30}" y="158" text-anchor="middle">${formatBarLabel(index)}</text>`;
  });
  const altText = bars
    .map((count, index) => `${formatBarLabel(index)} percent: ${count}`)
    .join('; ');
  return markup`<div class="scroll"><svg viewBox="0 0 600 170" style="width:100%;max-width:600px" role="img" aria-label="Students by share of total points. ${altText}">${shapes}</svg></div>`;
}

function formatBarLabel(bar: number): string {
  return bar === 9 ? '90–100' : `${bar * 10}–${bar * 10 + 9}`;
}

function renderExerciseTable({ rows }: Gradebook, exercises: readonly ExerciseSummary[]): Markup {
  const learners = rows.filter(({ excused }) => !excused).length;
  const body = exercises.map(
    ({
      column,
      submitted,
      passed,
      meanPoints,
      hardest,
    }) => markup`<tr><td class="text">${column.title}<br><span class="quiet">${column.id}</span></td>
<td class="number" data-sort="${submitted}">${submitted} of ${learners}</td><td class="number" data-sort="${passed}">${passed}</td>
<td class="number" data-sort="${meanPoints ?? -1}">${meanPoints === null ? '–' : `${meanPoints.toFixed(1)} of ${column.points}`}</td>
<td class="text">${hardest[0] && countFailed(hardest[0]) > 0 ? renderInlineCode(`${hardest[0].group}: ${hardest[0].name}`) : '–'}</td></tr>`,
  );
  return renderTable(
    ['Exercise', '#Submitted', '#Passed', '#Mean points', 'Most often failed'],
    body,
  );
}

const maxTestRows = 15;

function renderTestTable({ column, hardest, submitted }: ExerciseSummary): Markup | null {
  if (hardest.length === 0) return null;
  const body = hardest
    .slice(0, maxTestRows)
    .map(
      (test) =>
        markup`<tr><td class="text">${test.group}</td><td class="text">${renderInlineCode(test.name)}</td><td class="number">${countFailed(test)}</td><td class="number">${test.timedOut || ''}</td><td class="number">${test.unwritten || ''}</td></tr>`,
    );
  const hiddenCount = hardest.length - maxTestRows;
  return markup`<details><summary>${column.title}: ${pluralize(hardest.length, 'test')} failed or not yet implemented (${pluralize(submitted, 'submission')})</summary>
${renderTable(['Group', 'Test', '#Failed', '#Of which timed out', '#Not implemented'], body)}${hiddenCount > 0 && markup`<p class="quiet">and ${hiddenCount} more</p>`}</details>`;
}

function renderLearnerTable({
  gradebook: { rows, rules, of },
  links,
  inProgressJobs,
}: ClassPageData): Markup {
  const hasGroups = rows.some(({ learner }) => learner.group !== '');
  const headers = [
    'Student',
    ...(hasGroups ? ['Group'] : []),
    `#Total out of ${of}`,
    '#Late',
    ...rules.exercises.map(({ title }) => `#${title}`),
  ];
  const body = rows.map(
    (
      row,
    ) => markup`<tr><td class="name">${renderLearnerLink(row, links)}</td>${hasGroups && markup`<td class="group">${row.learner.group}</td>`}${renderTotal(row, of)}
<td class="number" data-sort="${row.lateMs}">${hasLatePenalty(row) && `${row.lateMs > 0 ? formatDuration(row.lateMs, 'short') : 'late'}, −${row.percentOff}%`}</td>${row.cells.map((cell) => renderCell(row, cell, inProgressJobs.has(cell.job ?? '')))}</tr>`,
  );
  return renderTable(headers, body);
}

/** Shows no number if there's no grade, because a 0 would look like one. */
function renderTotal({ excused, undecided, total }: GradebookRow, of: number): Markup {
  if (excused) return markup`<td class="number" data-sort="-1">${words.excusedShort}</td>`;
  if (undecided > 0 && undecided === of) return markup`<td class="number" data-sort="-1">–</td>`;
  if (undecided > 0)
    return markup`<td class="number" data-sort="-1" title="${words.totalSoFar(total, roundPoints(of - undecided), undecided)}">– <span class="quiet">(${total} so far)</span></td>`;
  return markup`<td class="number" data-sort="${total}">${total}</td>`;
}

function renderCell({ excused }: GradebookRow, cell: GradebookCell, isInProgress: boolean): Markup {
  if (cell.held)
    return markup`<td class="number" data-sort="-1" title="waiting for your answer">?</td>`;
  const { sign, text } = describeCellStatus(cell.status, isInProgress);
  const tooltip = `${text}${cell.override ? `; ${words.override(cell.override.points, cell.override.reason)}` : ''}`;
  const tone =
    cell.status === 'passed' ? 'good' : cell.status === 'failed' && !isInProgress ? 'bad' : 'quiet';
  return markup`<td class="number" data-sort="${cell.points}" title="${tooltip}">${!excused && isDecided(cell) && `${cell.points} `}<span class="${tone}" aria-label="${tooltip}">${sign}</span>${(cell.override || cell.groups.length > 0) && '*'}</td>`;
}
