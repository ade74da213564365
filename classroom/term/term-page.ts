import { type Markup, markup } from '../../text/index.ts';
import { roundPoints } from '../gradebook/points.ts';
import { renderPage, renderStats } from '../pages/page.ts';
import { renderQuestionItem } from '../pages/question-item.ts';
import { sortScript } from '../pages/sort-script.ts';
import { renderTable } from '../pages/table.ts';
import type { Behind } from './behind.ts';
import { listNotes, listOpen } from './remarks.ts';
import type { Term, TermCell, TermRow, WeekStatus } from './term.ts';
import type { Week } from './week.ts';
import { listCellNotes, statusWords, tellLearner, tellPercent, tellRules } from './wording.ts';

/** What a term's page is made from. */
export interface TermPageFacts {
  readonly term: Term;
  readonly behind: readonly Behind[];
  /** The address of a week's page, or of a learner's feedback in it. */
  linkTo(week: Week, learner?: string): string;
}

const style = `
td small { display: block; color: var(--quiet); } td.number a { text-decoration: none; } td.number a:hover { text-decoration: underline; }
#behind + .scroll th.number { white-space: nowrap; }
.dropped { color: var(--quiet); text-decoration: line-through; }
`;

/** A term at a glance: what is open, who falls behind and why, each week, each learner. */
export function termPage(facts: TermPageFacts): string {
  const { term, behind } = facts;
  const open = listOpen(term);
  const body = markup`<h1>${term.rules.title}</h1>
<p class="quiet">${tellRules(term)}</p>
${factList(facts)}
${open.length > 0 && markup`<h2 id="open">Not final yet</h2><ul class="questions">${open.map((text) => markup`<li>${text}</li>`)}</ul>`}
${term.weeks.map((week) => questionList(facts, week))}
<h2 id="behind">Falling behind</h2>
${behind.length > 0 ? renderTable(['Student', '#So far', 'Reason'], behind.map(behindMarkup)) : markup`<p>No one.</p>`}
<h2 id="weeks">Weeks</h2>
${renderTable(
  ['Week', '#Weight', '#Mean', '#Not submitted', '#Excused', '#No grade yet'],
  term.weeks.map((week) => weekMarkup(facts, week)),
)}
<h2 id="learners">Students</h2>
${listNotes(term).map((text) => markup`<p class="quiet">${text}</p>`)}
${renderTable(
  ['Student', '#Term (%)', ...term.weeks.map(({ title }) => `#${title}`)],
  term.rows.map((row) => learnerMarkup(facts, row)),
)}`;
  return renderPage(term.rules.title, body, { script: sortScript, style });
}

function questionList({ linkTo }: TermPageFacts, week: Week): Markup | null {
  const questions = week.grades?.questions ?? [];
  if (questions.length === 0 || week.weight === 0) return null;
  return markup`<h3>Questions for <a href="${linkTo(week)}">${week.title}</a>, in ${week.folder}</h3><ol class="questions">${questions.map(renderQuestionItem)}</ol>`;
}

function factList({ term: { rows, weeks }, behind }: TermPageFacts): Markup {
  const staying = rows.filter(({ status }) => status !== 'left');
  return renderStats([
    ['students', staying.length],
    ['weeks graded', `${weeks.filter(({ grades }) => grades).length} of ${weeks.length}`],
    ['mean so far', tellMean(staying.map(({ soFar }) => soFar))],
    ['falling behind', behind.length],
  ]);
}

function behindMarkup({ row: { learner, soFar }, reasons }: Behind): Markup {
  return markup`<tr><td class="name">${tellLearner(learner)}</td><td class="number" data-sort="${soFar}">${tellPercent(soFar!)}</td><td class="text">${reasons.join(' ')}</td></tr>`;
}

function weekMarkup({ term, linkTo }: TermPageFacts, week: Week): Markup {
  const place = term.weeks.indexOf(week);
  const cells = term.rows.map(({ cells }) => cells[place]!);
  const count = (...wanted: WeekStatus[]) =>
    cells.filter(({ status }) => wanted.includes(status)).length || '';
  const mean = tellMean(cells.map(({ row, percent }) => row && percent));
  const title = week.grades ? markup`<a href="${linkTo(week)}">${week.title}</a>` : week.title;
  const counts = [count('not-submitted'), count('excused'), count('ungraded', 'unknown', 'ahead')];
  return markup`<tr><td class="text" data-sort="${place}">${title}</td><td class="number">${week.weight}</td><td class="number" data-sort="${Number.parseFloat(mean) || 0}">${mean}</td>${counts.map((n) => markup`<td class="number" data-sort="${n || 0}">${n}</td>`)}</tr>`;
}

function learnerMarkup(facts: TermPageFacts, row: TermRow): Markup {
  const { learner, status, total, soFar, cells } = row;
  const note = status === 'ungraded' && soFar !== null ? `${soFar} so far` : statusWords[status];
  const grade = total === null ? markup`–<small>${note}</small>` : markup`<b>${total}</b>`;
  return markup`<tr><td class="name">${tellLearner(learner)}</td><td class="number" data-sort="${soFar ?? -1}">${grade}</td>${cells.map((cell) => cellMarkup(facts, cell))}</tr>`;
}

function cellMarkup({ linkTo }: TermPageFacts, cell: TermCell): Markup {
  const { week, row, percent, dropped } = cell;
  const text = percent === null ? '–' : roundPoints(percent);
  const number = dropped ? markup`<span class="dropped">${text}</span>` : text;
  const linked = row ? markup`<a href="${linkTo(week, row.learner.id)}">${number}</a>` : number;
  return markup`<td class="number" data-sort="${percent ?? -1}">${linked}<small>${listCellNotes(cell).join(', ')}</small></td>`;
}

function tellMean(percents: readonly (number | null)[]): string {
  const known = percents.filter((percent) => percent !== null);
  if (known.length === 0) return '–';
  return `${(known.reduce((sum, percent) => sum + percent, 0) / known.length).toFixed(1)}%`;
}
