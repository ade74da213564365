import type { InterviewQuestion } from '../../grader/index.ts';
import { groupBy } from '../../platform/index.ts';
import { type Markup, markup } from '../../text/index.ts';
import { renderPage } from '../pages/page.ts';
import type { StoredLearner } from '../store/parse-rows.ts';

interface Sheet {
  /** The assignment's title. */
  readonly title: string;
  readonly learner: Pick<StoredLearner, 'id' | 'name'>;
  readonly seed: number;
  readonly questions: readonly InterviewQuestion[];
}

/** Renders a sheet whose answers are closed on screen, and printed on pages of their own. */
export function renderInterviewPage({ title, learner, seed, questions }: Sheet): string {
  const name = learner.name || learner.id;
  const files = [...groupBy(questions, ({ source }) => source).values()];
  const ordered = files.flat();
  const body = markup`<h1>Interview with ${name}</h1>
<p class="quiet">${title} · ${learner.id} · seed ${seed} · ${2 * questions.length} points</p>
<p class="quiet">An input lists only the fields that matter, so treat the others as absent. The code has no comments or imports, and functions that came with the exercise are gray.</p>
${files.map((group) => renderFile(group, ordered.indexOf(group[0]!) + 1))}
<section class="answers">
<h1>Answers for the interview with ${name}</h1>
${ordered.map((question, index) => markup`<h2>Answer ${index + 1} (${question.source.file})</h2>${renderAnswer(question)}`)}
</section>`;
  return renderPage(`Interview with ${name}`, body, { style });
}

/** Shows the whole file, because an excerpt would tell the student where to look. */
function renderFile(questions: readonly InterviewQuestion[], firstNumber: number): Markup {
  const { source, listing } = questions[0]!;
  const lines = listing.map(
    ({ number, text, isProvided }) =>
      markup`<span${isProvided && markup` class="provided"`}>${String(number).padStart(4)}  ${text}\n</span>`,
  );
  return markup`<h2>${source.exercise.title} (${source.file})</h2>
<section class="file">
<div>${questions.map((question, index) => renderQuestion(question, firstNumber + index))}</div>
<pre class="code" tabindex="0">${lines}</pre>
</section>
`;
}

function renderQuestion(question: InterviewQuestion, number: number): Markup {
  const { setting, input, prompt } = question;
  return markup`<section class="question">
<h3>Question ${number}</h3>
<p>${setting}</p>
${input.length > 0 && markup`<pre>${input.map((line) => markup`<span>${line}\n</span>`)}</pre>`}
<p>${prompt}</p>
<details><summary>Show the answer</summary>${renderAnswer(question)}</details>
</section>
`;
}

function renderAnswer({ answer, guide: [zero, one, two] }: InterviewQuestion): Markup {
  return markup`<p>${answer}</p>
<dl><dt>2 points</dt><dd>${two}</dd>
<dt>1 point</dt><dd>${one}</dd>
<dt>0 points</dt><dd>${zero}</dd></dl>`;
}

const style = `
body { max-width: 96rem; overflow-wrap: anywhere; } pre { white-space: pre-wrap; }
pre > span { display: block; padding-left: 2ch; text-indent: -2ch; } .code > span { padding-left: 10ch; text-indent: -10ch; }
.provided { color: var(--quiet); font-style: italic; } .question { margin-bottom: 2rem; }
code { padding: 0 .2rem; background: var(--soft); border: 1px solid var(--line); border-radius: 4px; }
dl { display: grid; grid-template-columns: max-content 1fr; gap: .2rem 1rem; font-size: .9em; } dt { font-weight: 600; } dd { margin: 0; }
.answers { display: none; }
@media screen and (min-width: 64rem) { .file { display: grid; grid-template-columns: minmax(0, 2fr) minmax(0, 3fr); gap: 2rem; align-items: start; } .code { position: sticky; top: 1rem; max-height: calc(100vh - 2rem); } }
@media print { :root { color-scheme: light; --quiet: #666; --soft: #fff; --line: #bbb; } body { max-width: none; } pre { font-size: 10px; } details { display: none; } .question, dl { break-inside: avoid; } .answers { display: block; break-before: page; } }
`;
