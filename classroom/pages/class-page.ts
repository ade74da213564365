import { type Markup, markup } from '../../text/index.ts';
import { countNoun } from '../../text/words.ts';
import { formatDateTime } from '../assignment/format-date-time.ts';
import { type Cell, isDecided, takesPenalty } from '../gradebook/cell.ts';
import { countFailed, distribution, type ExerciseSummary } from '../gradebook/class-summary.ts';
import { type Gradebook, type GradebookRow, hasGrade } from '../gradebook/gradebook.ts';
import { listPenalties } from '../gradebook/penalties.ts';
import { roundPoints } from '../gradebook/points.ts';
import type { Copies } from '../similarity/copies.ts';
import { learnerLink } from './learner-link.ts';
import { type LookFacts, needsALook } from './needs-a-look.ts';
import { factsMarkup, page } from './page.ts';
import { penaltyTables } from './penalty-tables.ts';
import { sortScript } from './sort-script.ts';
import { table } from './table.ts';
import { tellCell, words } from './wording.ts';

/** One of the gradings that took longest. */
export interface SlowGrading {
  readonly exercise: string;
  readonly learners: readonly string[];
  readonly durationMs: number;
}

/** What a class's page is made from. */
export interface ClassPageFacts extends LookFacts {
  readonly exercises: readonly ExerciseSummary[];
  readonly slowest: readonly SlowGrading[];
  readonly copies?: readonly Copies[];
  /** Jobs in which nothing that is written is wrong, but not all is written. */
  readonly onlyWaiting: ReadonlySet<string>;
  /** When the page was made. */
  readonly madeMs: number;
}

/** A class at a glance: what needs a look, each learner, how points are spread, each exercise, each test. */
export function classPage(facts: ClassPageFacts): string {
  const { gradebook, exercises, slowest, madeMs, copies = [], stopped = [], links } = facts;
  const { title, count = 'tests' } = gradebook.rules;
  const body = markup`<h1>${title}</h1>
<p class="quiet">${tellDates(gradebook.rules, madeMs)}</p>
${factList(gradebook)}
<nav class="quiet"><a href="#penalties">Penalties</a> · <a href="#learners">Students</a> · ${copies.length > 0 && markup`<a href="#copies">Identical files</a> · `}<a href="#points">Points</a> · <a href="#exercises">Exercises</a> · <a href="#tests">Tests</a></nav>
${needsALook(facts)}
${penaltyTables(listPenalties(gradebook, stopped), links)}
<h2 id="learners">Students</h2>
${count !== 'tests' && markup`<p>${words.count[count]}</p>`}${learnerTable(facts)}
${copyList(facts)}
<h2 id="points">Points</h2>
${histogram(gradebook)}
<h2 id="exercises">Exercises</h2>
${exerciseTable(gradebook, exercises)}
<h2 id="tests">Tests most often failed or not yet implemented</h2>
${exercises.map(testTable)}
<h2 id="slowest">Slowest grading jobs</h2>
${slowTable(slowest)}`;
  return page(title, body, { script: sortScript });
}

function tellDates(rules: Gradebook['rules'], madeMs: number): string {
  const due = rules.dueMs === null ? '' : `Due ${formatDateTime(rules.dueMs, rules)}. `;
  return `${due}Generated on ${formatDateTime(madeMs, rules)}.`;
}

function factList({ rows, of }: Gradebook): Markup {
  const cells = rows.flatMap((row) => row.cells);
  const count = (keep: (cell: Cell) => boolean) => cells.filter(keep).length;
  const excused = rows.filter((row) => row.excused).length;
  return factsMarkup([
    ['students', rows.length],
    ['submitted', rows.filter(({ learner }) => learner.entry !== null).length],
    ...(excused > 0 ? [['excused', excused] as const] : []),
    ['late', rows.filter(isShownLate).length],
    ['mean points', `${mean(rows.filter(hasGrade).map(({ total }) => total))} of ${of}`],
    ['exercises passed', `${count(({ status }) => status === 'passed')} of ${cells.length}`],
    ['not graded yet', count(({ status }) => status === 'waiting')],
    ['could not be graded', count(({ status }) => status === 'not-gradable')],
    ['set aside', count(({ aside }) => aside !== null)],
  ]);
}

/** Lateness matters where it costs a grade something. */
function isShownLate({ excused, cells }: GradebookRow): boolean {
  return (
    !excused && cells.some((cell) => cell.percentOff > 0 && takesPenalty(cell) && isDecided(cell))
  );
}

function copyList({ copies = [], gradebook, links }: ClassPageFacts): Markup | null {
  if (copies.length === 0) return null;
  const titles = new Map(gradebook.rules.exercises.map(({ id, title }) => [id, title]));
  const body = copies.map(({ exercise, learners, isSolution }) => {
    const names = learners.map(
      (learner, at) => markup`${at > 0 && ', '}${learnerLink({ learner }, links)}`,
    );
    return markup`<tr><td class="text">${titles.get(exercise) ?? exercise}</td><td class="text">${isSolution ? 'a course solution' : 'each other'}</td><td class="text">${names}</td></tr>`;
  });
  return markup`<h2 id="copies">Identical files</h2>
<p>These files have the same code, apart from comments and formatting. This doesn't affect any grade or show who wrote the code. Ask the students to explain it.</p>
${table(['Exercise', 'Identical to', 'Students'], body)}`;
}

function histogram(gradebook: Gradebook): Markup {
  const bars = distribution(gradebook);
  const most = Math.max(1, ...bars);
  const drawn = bars.map((count, index) => {
    const height = Math.round((count / most) * 120);
    const x = index * 60;
    return markup`<rect x="${x + 6}" y="${140 - height}" width="48" height="${height}"/><text x="${x + 30}" y="${134 - height}" text-anchor="middle">${count || ''}</text><text x="${x + 30}" y="158" text-anchor="middle">${label(index)}</text>`;
  });
  const said = bars.map((count, index) => `${label(index)} percent: ${count}`).join('; ');
  return markup`<div class="scroll"><svg viewBox="0 0 600 170" style="width:100%;max-width:600px" role="img" aria-label="Students by share of total points. ${said}">${drawn}</svg></div>`;
}

function label(bar: number): string {
  return bar === 9 ? '90–100' : `${bar * 10}–${bar * 10 + 9}`;
}

function exerciseTable({ rows }: Gradebook, exercises: readonly ExerciseSummary[]): Markup {
  const learners = rows.filter(({ excused }) => !excused).length;
  const body = exercises.map(
    ({
      column,
      submitted,
      passed,
      meanPoints,
      medianMs,
      hardest,
    }) => markup`<tr><td class="text">${column.title}<br><span class="quiet">${column.id}</span></td>
<td class="number" data-sort="${submitted}">${submitted} of ${learners}</td><td class="number" data-sort="${passed}">${passed}</td>
<td class="number" data-sort="${meanPoints ?? -1}">${meanPoints === null ? '–' : `${meanPoints.toFixed(1)} of ${column.points}`}</td>
<td class="number" data-sort="${medianMs ?? -1}">${medianMs === null ? '–' : `${Math.round(medianMs)} ms`}</td>
<td class="text">${hardest[0] && countFailed(hardest[0]) > 0 ? `${hardest[0].group}: ${hardest[0].name}` : '–'}</td></tr>`,
  );
  return table(
    ['Exercise', '#Submitted', '#Passed', '#Mean points', '#Median time', 'Most often failed'],
    body,
  );
}

const shownTests = 15;

function testTable({ column, hardest, submitted }: ExerciseSummary): Markup | null {
  if (hardest.length === 0) return null;
  const body = hardest
    .slice(0, shownTests)
    .map(
      (test) =>
        markup`<tr><td class="text">${test.group}</td><td class="text">${test.name}</td><td class="number">${countFailed(test)}</td><td class="number">${test.timedOut || ''}</td><td class="number">${test.unwritten || ''}</td></tr>`,
    );
  const more = hardest.length - shownTests;
  return markup`<details><summary>${column.title}: ${countNoun(hardest.length, 'test')} failed or not yet implemented (${countNoun(submitted, 'submission')})</summary>
${table(['Group', 'Test', '#Failed', '#Of which timed out', '#Not implemented'], body)}${more > 0 && markup`<p class="quiet">and ${more} more</p>`}</details>`;
}

function slowTable(slowest: readonly SlowGrading[]): Markup {
  if (slowest.length === 0) return markup`<p>Nothing has been graded yet.</p>`;
  const body = slowest.map(
    ({ exercise, learners, durationMs }) =>
      markup`<tr><td>${exercise}</td><td class="text">${learners.join(', ')}</td><td class="number" data-sort="${durationMs}">${Math.round(durationMs)} ms</td></tr>`,
  );
  return table(['Exercise', 'Student', '#Time'], body);
}

function learnerTable({
  gradebook: { rows, rules, of },
  links,
  onlyWaiting,
}: ClassPageFacts): Markup {
  const heads = [
    'Student',
    'Group',
    `#Total out of ${of}`,
    '#Late',
    ...rules.exercises.map(({ title }) => `#${title}`),
  ];
  const body = rows.map(
    (
      row,
    ) => markup`<tr><td class="name">${learnerLink(row, links)}</td><td class="group">${row.learner.group}</td>${totalMarkup(row, of)}
<td class="number" data-sort="${row.lateMs}">${isShownLate(row) && `${row.lateMs > 0 ? hours(row.lateMs) : 'late'}, −${row.percentOff}%`}</td>${row.cells.map((cell) => cellMarkup(row, cell, onlyWaiting.has(cell.job ?? '')))}</tr>`,
  );
  return table(heads, body);
}

/** No number where there is no grade: a 0 would be read as one. */
function totalMarkup({ excused, undecided, total }: GradebookRow, of: number): Markup {
  if (excused) return markup`<td class="number" data-sort="-1">${words.excusedShort}</td>`;
  if (undecided > 0 && undecided === of) return markup`<td class="number" data-sort="-1">–</td>`;
  if (undecided > 0)
    return markup`<td class="number" data-sort="-1" title="${words.totalSoFar(total, roundPoints(of - undecided), undecided)}">– <span class="quiet">(${total} so far)</span></td>`;
  return markup`<td class="number" data-sort="${total}">${total}</td>`;
}

function cellMarkup({ excused }: GradebookRow, cell: Cell, onlyWaits: boolean): Markup {
  if (cell.held)
    return markup`<td class="number" data-sort="-1" title="waiting for your answer">?</td>`;
  const { sign, text } = tellCell(cell.status, onlyWaits);
  const said = `${text}${cell.override ? `; ${words.override(cell.override.points, cell.override.reason)}` : ''}`;
  const tone =
    cell.status === 'passed' ? 'good' : cell.status === 'failed' && !onlyWaits ? 'bad' : 'quiet';
  return markup`<td class="number" data-sort="${cell.points}" title="${said}">${!excused && isDecided(cell) && `${cell.points} `}<span class="${tone}" aria-label="${said}">${sign}</span>${(cell.override || cell.groups.length > 0) && '*'}</td>`;
}

function hours(ms: number): string {
  const passed = ms / 3_600_000;
  return passed < 48 ? `${passed.toFixed(1)} h` : `${(passed / 24).toFixed(1)} d`;
}

function mean(numbers: readonly number[]): string {
  if (numbers.length === 0) return '–';
  return (numbers.reduce((sum, number) => sum + number, 0) / numbers.length).toFixed(1);
}
