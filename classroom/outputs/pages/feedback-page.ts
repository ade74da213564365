import {
  describeSkippedTests,
  describeWaitingTests,
  formatFailure,
  getGroupRows,
  isInProgress,
  listFailures,
  type ResultRecord,
  wording as reportWords,
} from '../../../grader/index.ts';
import { type Markup, markup } from '../../../text/index.ts';
import type { PlacedComment } from '../../points/adjustments/place-comments.ts';
import type { GradebookRow } from '../../points/gradebook/gradebook.ts';
import {
  describeAuthors,
  type ExerciseFeedback,
  type Feedback,
  formatExerciseScore,
  formatTotalPoints,
  getVisibleRecord,
  listExerciseNotes,
  listFeedbackExercises,
  listGeneralNotes,
} from './feedback.ts';
import { renderPage } from './page.ts';
import { renderInlineCode } from './question-item.ts';
import { describeCellStatus, words } from './wording.ts';

/** Renders a student's feedback as a standalone HTML page. */
export function renderFeedbackPage(feedback: Feedback): string {
  const { title, row } = feedback;
  const { learner } = row;
  const total = formatTotalPoints(feedback);
  const body = markup`<h1>${learner.name}</h1>
<p class="quiet">${title}</p>
${total && markup`<p><b>${total}</b></p>`}
${describeAuthors(row).map((text) => markup`<p>${text}</p>`)}${listGeneralNotes(row).map((note) => markup`<p class="warn">${note}</p>`)}
${row.comment ? markup`<h2>${words.overallComment}</h2><p class="overall">${row.comment}</p>` : false}
${learner.problem !== null && markup`<pre>${learner.problem}</pre>`}
${learner.remarks.length > 0 && markup`<p>${words.leftOut}</p><pre>${learner.remarks.join('\n')}</pre>`}
${listFeedbackExercises(feedback).map((part) => renderExercise(row, part))}`;
  return renderPage(`${title}: ${learner.name}`, body);
}

function renderExercise(row: GradebookRow, part: ExerciseFeedback): Markup {
  const { exercise, cell, comments = [] } = part;
  const record = getVisibleRecord(part);
  const { sign, text } = describeCellStatus(cell.status, record !== null && isInProgress(record));
  const score = formatExerciseScore(row, part);
  return markup`<h2>${sign} ${exercise.title}</h2>
<p class="quiet">${exercise.id}: ${text}${score && `, score ${score}`}</p>
${listExerciseNotes(row, part).map((note) => markup`<p>${renderInlineCode(note)}</p>`)}
${comments.length > 0 && markup`<h3>${words.comments}</h3>${comments.map(renderComment)}`}
${record && renderRecord(part, record)}
`;
}

/** Renders a comment next to its line, or below it on a narrow screen. */
function renderComment({ line, text, code }: PlacedComment): Markup {
  const lines = code.map((codeLine) => {
    const numbered = `${codeLine.line}  ${codeLine.text}`;
    return codeLine.line === line ? markup`<mark>${numbered}</mark>` : markup`${numbered}\n`;
  });
  return markup`<div class="comment"><pre>${lines}</pre><p>${text}</p></div>`;
}

const tones = { passed: 'good', waiting: 'quiet', wrong: 'bad' } as const;

function renderRecord({ exercise }: ExerciseFeedback, record: ResultRecord): Markup {
  const failed = listFailures(record.tests);
  const undecided = [
    describeWaitingTests(record.tests),
    record.problem ? '' : describeSkippedTests(record),
  ];
  const groups = getGroupRows({ exercise, record }).map(
    ({ group, state, passedCount, testCount, earned, worth }) =>
      markup`<tr><td class="text"><span class="${tones[state]}">${reportWords.symbols[state]}</span> ${group}</td><td class="number">${passedCount} of ${testCount}</td><td class="number">${earned} of ${worth}</td></tr>`,
  );
  return markup`${record.problem && markup`<pre>${reportWords.problem(record.problem)}</pre>`}
${record.tests.length > 0 && markup`<div class="scroll"><table><thead><tr><th>Group</th><th class="number">Tests</th><th class="number">Points</th></tr></thead><tbody>${groups}</tbody></table></div>`}
${failed.map((test, index) => markup`<details${index === 0 && markup` open`}><summary>${test.group}: ${renderInlineCode(test.name)}</summary><pre>${formatFailure(test)}</pre></details>`)}
${undecided.filter(Boolean).map((text) => markup`<p>${text}</p>`)}`;
}
