import { resolve } from 'node:path';
import { Markup, markup } from '../../../text/index.ts';
import { formatLearnerName } from '../../inputs/assignment/learner-name.ts';
import { fillOutOptionInPage } from '../../inputs/common/out-option.ts';
import { formatMean, renderPage, renderStats } from '../../outputs/pages/page.ts';
import { renderInlineCode, renderQuestionItem } from '../../outputs/pages/question-item.ts';
import { sortScript } from '../../outputs/pages/sort-script.ts';
import { renderTable } from '../../outputs/pages/table.ts';
import { roundPoints } from '../../points/gradebook/points.ts';
import type { AtRiskLearner } from './at-risk.ts';
import type { Mark } from './parse-mark.ts';
import { listNotes, listUnresolved } from './remarks.ts';
import type { Term, TermCell, TermRow, WeekStatus } from './term.ts';
import type { Week } from './week.ts';
import { describeRules, formatPercent, listCellNotes, statusLabels } from './wording.ts';

/** The input for the term report page. */
export interface TermPageData {
  readonly term: Term;
  readonly atRisk: readonly AtRiskLearner[];
  /** Returns the URL of a week's report, or of a student's feedback for that week. */
  linkTo(week: Week, learner?: string): string;
}

const style = `
td small { display: block; color: var(--quiet); } td.number a { text-decoration: none; } td.number a:hover { text-decoration: underline; }
#behind + .scroll th.number { white-space: nowrap; }
.dropped { color: var(--quiet); text-decoration: line-through; }
`;

/**
 * Renders the term's HTML report: unresolved issues, students who are falling behind and why, and
 * tables of weeks and students. A `#` before a column header marks the column as numeric.
 */
export function renderTermPage(data: TermPageData): string {
  const { term, atRisk } = data;
  const unresolved = listUnresolved(term);
  const body = markup`<h1>${term.rules.title}</h1>
<p class="quiet">${describeRules(term)}</p>
${renderSummary(data)}
${unresolved.length > 0 && markup`<h2 id="open">Not final yet</h2><ul class="questions">${unresolved.map((text) => markup`<li>${renderInlineCode(text)}</li>`)}</ul>`}
${term.questions.length > 0 && markup`<h2 id="people">Who is who?</h2><ol class="questions">${term.questions.map(renderQuestionItem)}</ol>`}
${term.weeks.map((week) => renderQuestions(data, week))}
<h2 id="behind">Falling behind</h2>
${atRisk.length > 0 ? renderTable(['Student', '#So far', 'Reason'], atRisk.map(renderAtRiskRow)) : markup`<p>No one.</p>`}
<h2 id="weeks">Weeks</h2>
${renderTable(
  ['Week', '#Weight', '#Mean', '#Not submitted', '#Excused', '#No grade yet'],
  term.weeks.map((week) => renderWeekRow(data, week)),
)}${renderMarkTables(term)}
<h2 id="learners">Students</h2>
${listNotes(term).map((text) => markup`<p class="quiet">${renderInlineCode(text)}</p>`)}
${renderTable(
  ['Student', '#Term (%)', ...[...term.weeks, ...term.tables].map(({ title }) => `#${title}`)],
  term.rows.map((row) => renderLearnerRow(data, row)),
)}
${renderCopies(term)}`;
  return renderPage(term.rules.title, body, { script: sortScript, style });
}

function renderQuestions({ linkTo }: TermPageData, week: Week): Markup | null {
  const questions = week.grades?.questions ?? [];
  if (questions.length === 0 || week.weight === 0) return null;
  const { text } =
    markup`<h3>Questions for <a href="${linkTo(week)}">${week.title}</a>, in ${week.folder}</h3><ol class="questions">${questions.map(renderQuestionItem)}</ol>`;
  return new Markup(fillOutOptionInPage(text, resolve(week.folder)));
}

function renderCopies({ weeks }: Term): Markup | null {
  const items = weeks.flatMap(({ title, copies = [] }) =>
    copies.map((text) => markup`<li>${title}: ${text}</li>`),
  );
  if (items.length === 0) return null;
  return markup`<h2 id="copies">Identical files</h2>
<p>These files have the same code, apart from comments and formatting. This doesn't affect any grade.</p>
<ul>${items}</ul>`;
}

function renderSummary({ term: { rows, weeks }, atRisk }: TermPageData): Markup {
  const enrolled = rows.filter(({ status }) => status !== 'left');
  return renderStats([
    ['students', enrolled.length],
    ['weeks graded', `${weeks.filter(({ grades }) => grades).length} of ${weeks.length}`],
    [
      'mean so far',
      formatMean(
        enrolled.map(({ soFar }) => soFar),
        '%',
      ),
    ],
    ['falling behind', atRisk.length],
  ]);
}

function renderAtRiskRow({ row: { learner, soFar }, reasons }: AtRiskLearner): Markup {
  return markup`<tr><td class="name">${formatLearnerName(learner)}</td><td class="number" data-sort="${soFar}">${formatPercent(soFar!)}</td><td class="text">${reasons.join(' ')}</td></tr>`;
}

function renderWeekRow({ term, linkTo }: TermPageData, week: Week): Markup {
  const index = term.weeks.indexOf(week);
  const cells = term.rows.map(({ cells }) => cells[index]!);
  const count = (...wanted: WeekStatus[]) =>
    cells.filter(({ status }) => wanted.includes(status)).length || '';
  const mean = formatMean(
    cells.map(({ row, percent }) => row && percent),
    '%',
  );
  const title = week.grades ? markup`<a href="${linkTo(week)}">${week.title}</a>` : week.title;
  const counts = [count('not-submitted'), count('excused'), count('ungraded', 'unknown', 'ahead')];
  return markup`<tr><td class="text" data-sort="${index}">${title}</td><td class="number">${week.weight}</td><td class="number" data-sort="${Number.parseFloat(mean) || 0}">${mean}</td>${counts.map((n) => markup`<td class="number" data-sort="${n || 0}">${n}</td>`)}</tr>`;
}

function renderMarkTables({ tables, rows }: Term): Markup | null {
  if (tables.length === 0) return null;
  const body = tables.map(({ title, weight }, index) => {
    const marks = rows.map((row) => row.marks[index]!);
    const count = (wanted: Mark['status']) =>
      marks.filter(({ status }) => status === wanted).length;
    const mean = formatMean(
      marks.map(({ percent }) => percent),
      '%',
    );
    const numbers = [weight, mean, count('graded'), count('excused'), count('no-mark')];
    return markup`<tr><td class="text">${title}</td>${numbers.map((n) => markup`<td class="number" data-sort="${Number.parseFloat(`${n}`) || 0}">${n}</td>`)}</tr>`;
  });
  return markup`<h2 id="marks">Interviews and exams</h2>${renderTable(['Table', '#Weight', '#Mean', '#Marks', '#Excused', '#No mark'], body)}`;
}

function renderMark({ status, percent }: Mark): Markup {
  const text =
    percent === null ? markup`–<small>${statusLabels[status]}</small>` : roundPoints(percent);
  return markup`<td class="number" data-sort="${percent ?? -1}">${text}</td>`;
}

function renderLearnerRow(data: TermPageData, row: TermRow): Markup {
  const { learner, status, total, soFar, cells, marks } = row;
  const note = status === 'ungraded' && soFar !== null ? `${soFar} so far` : statusLabels[status];
  const grade = total === null ? markup`–<small>${note}</small>` : markup`<b>${total}</b>`;
  return markup`<tr><td class="name">${formatLearnerName(learner)}</td><td class="number" data-sort="${soFar ?? -1}">${grade}</td>${cells.map((cell) => renderCell(data, cell))}${marks.map(renderMark)}</tr>`;
}

function renderCell({ linkTo }: TermPageData, cell: TermCell): Markup {
  const { week, row, percent, dropped } = cell;
  const text = percent === null ? '–' : roundPoints(percent);
  const number = dropped ? markup`<span class="dropped">${text}</span>` : text;
  const linked = row ? markup`<a href="${linkTo(week, row.learner.id)}">${number}</a>` : number;
  return markup`<td class="number" data-sort="${percent ?? -1}">${linked}<small>${listCellNotes(cell).join(', ')}</small></td>`;
}
