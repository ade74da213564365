import type { ResultRecord } from '../../grader/index.ts';
import {
  describeSkippedTests,
  describeWaitingTests,
  formatFailure,
  getGroupRows,
  isFailure,
  isInProgress,
  wording as reportWords,
} from '../../grader/index.ts';
import { type Markup, markup } from '../../text/index.ts';
import type { PlacedComment } from '../adjustments/place-comments.ts';
import type { GradebookRow } from '../gradebook/gradebook.ts';
import {
  chooseRecord,
  type Feedback,
  type FeedbackPart,
  generalNotes,
  listParts,
  partNotes,
  tellCounted,
  tellTotal,
} from './feedback.ts';
import { page } from './page.ts';
import { tellCell, words } from './wording.ts';

/** A learner's feedback as a page of its own. */
export function feedbackPage(feedback: Feedback): string {
  const { title, row } = feedback;
  const { learner } = row;
  const total = tellTotal(feedback);
  const body = markup`<h1>${learner.name}</h1>
<p class="quiet">${title}</p>
${total && markup`<p><b>${total}</b></p>`}
${generalNotes(row).map((note) => markup`<p class="warn">${note}</p>`)}
${row.comment ? markup`<h2>${words.overallComment}</h2><p class="overall">${row.comment}</p>` : false}
${learner.problem !== null && markup`<pre>${learner.problem}</pre>`}
${learner.remarks.length > 0 && markup`<p>${words.leftOut}</p><pre>${learner.remarks.join('\n')}</pre>`}
${listParts(feedback).map((part) => partMarkup(row, part))}`;
  return page(`${title}: ${learner.name}`, body);
}

function partMarkup(row: GradebookRow, part: FeedbackPart): Markup {
  const { exercise, cell, comments = [] } = part;
  const record = chooseRecord(part);
  const { sign, text } = tellCell(cell.status, record !== null && isInProgress(record));
  const counted = tellCounted(row, part);
  return markup`<h2>${sign} ${exercise.title}</h2>
<p class="quiet">${exercise.id}: ${text}${counted && `, score ${counted}`}</p>
${partNotes(row, part).map((note) => markup`<p>${note}</p>`)}
${comments.length > 0 && markup`<h3>${words.comments}</h3>${comments.map(commentMarkup)}`}
${record && recordMarkup(part, record)}
`;
}

/** The comment stands beside its line, or below it on a narrow screen. */
function commentMarkup({ line, text, code }: PlacedComment): Markup {
  const lines = code.map((one) => {
    const told = `${one.line}  ${one.text}`;
    return one.line === line ? markup`<mark>${told}</mark>` : markup`${told}\n`;
  });
  return markup`<div class="comment"><pre>${lines}</pre><p>${text}</p></div>`;
}

const tones = { passed: 'good', waiting: 'quiet', wrong: 'bad' } as const;

function recordMarkup({ exercise }: FeedbackPart, record: ResultRecord): Markup {
  const failed = record.tests.filter(isFailure);
  const undecided = [
    describeWaitingTests(record.tests),
    record.problem ? '' : describeSkippedTests(record.tests),
  ];
  const groups = getGroupRows({ exercise, record }).map(
    ({ group, state, passedCount, testCount, earned, worth }) =>
      markup`<tr><td class="text"><span class="${tones[state]}">${reportWords.symbols[state]}</span> ${group}</td><td class="number">${passedCount} of ${testCount}</td><td class="number">${earned} of ${worth}</td></tr>`,
  );
  return markup`${record.problem && markup`<pre>${reportWords.problem(record.problem)}</pre>`}
${record.tests.length > 0 && markup`<div class="scroll"><table><thead><tr><th>Group</th><th class="number">Tests</th><th class="number">Points</th></tr></thead><tbody>${groups}</tbody></table></div>`}
${failed.map((test, index) => markup`<details${index === 0 && markup` open`}><summary>${test.group}: ${test.name}</summary><pre>${formatFailure(test)}</pre></details>`)}
${undecided.filter(Boolean).map((text) => markup`<p>${text}</p>`)}`;
}
