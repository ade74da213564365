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

/**
 * Renders a sheet whose code and answers are closed on screen, and printed on pages of their own.
 * Everything that's asked from memory comes first, since one look at the code would spoil the rest.
 */
export function renderInterviewPage({ title, learner, seed, questions }: Sheet): string {
  const name = learner.name || learner.id;
  const files = [...groupBy(questions, ({ source }) => source).values()];
  const ordered = files.flat();
  const body = markup`<h1>Interview with ${name}</h1>
<p class="quiet">${title} · ${learner.id} · seed ${seed} · ${2 * questions.length} points</p>
<h2>Part 1: code closed</h2>
<p class="quiet">Read the answers in private first. Then show these questions one at a time (on paper, cover the later ones), before the student sees any code, and note what they say. They don't need to remember names. If they skip the step that the answer is about, or only repeat the exercise's rules, say what that step achieves and ask: “How does your code do that?” The inputs are cut down, so a field that isn't shown is absent.</p>
${ordered.map(({ source, closed }, index) => markup`${index > 0 && renderToggle(`question ${index + 1}`)}<section class="question"><h3>Question ${index + 1}: ${source.exercise.title}</h3>${closed.prompt}</section>`)}
${renderToggle('part 2 and the code')}
<section class="open">
<h2>Part 2: code open</h2>
<p class="quiet">The code has no comments or imports, and functions that came with the exercise are gray.</p>
${files.map((group) => renderFile(group, ordered.indexOf(group[0]!) + 1))}
</section>
<section class="answers">
<h1>Answers for the interview with ${name}</h1>
${ordered.map((question, index) => markup`<h2>Answer ${index + 1} (${question.source.file})</h2>${renderAnswer(question)}`)}
</section>`;
  return renderPage(`Interview with ${name}`, body, { style });
}

/** Hides the next section on screen. Unlike a closed `details` element, it's still printed. */
function renderToggle(name: string): Markup {
  return markup`<label><input type="checkbox" autocomplete="off"> Show ${name}</label>`;
}

/** Shows the whole file, because an excerpt would tell the student where to look. */
function renderFile(questions: readonly InterviewQuestion[], firstNumber: number): Markup {
  const { source, listing } = questions[0]!;
  const lines = listing.map(
    ({ number, text, isProvided }) =>
      markup`<span${isProvided && markup` class="provided"`}>${String(number).padStart(4)}  ${text}\n</span>`,
  );
  return markup`<h3>${source.exercise.title} (${source.file})</h3>
<section class="file">
<div>${questions.map((question, index) => renderQuestion(question, firstNumber + index))}</div>
<pre class="code" tabindex="0">${lines}</pre>
</section>
`;
}

function renderQuestion(question: InterviewQuestion, number: number): Markup {
  return markup`<section class="question">
<h3>Question ${number}, continued</h3>
${question.open.prompt}
<details><summary>Show the answer</summary>${renderAnswer(question)}</details>
</section>
`;
}

function renderAnswer({ closed, open }: InterviewQuestion): Markup {
  return markup`<h4>Code closed</h4>${closed.answer}
<h4>Code open</h4>${open.answer}
<dl><dt>2 points</dt><dd>From memory, ${closed.criterion}. Names and exact code don't matter. With the code open, ${open.criterion}.</dd>
<dt>1 point</dt><dd>Does only one of the two. Repeating the exercise's rules doesn't count as remembering.</dd>
<dt>0 points</dt><dd>Does neither.</dd></dl>`;
}

const style = `
body { max-width: 96rem; overflow-wrap: anywhere; } pre { white-space: pre-wrap; }
pre > span { display: block; padding-left: 2ch; text-indent: -2ch; } .code > span { padding-left: 10ch; text-indent: -10ch; }
.provided { color: var(--quiet); font-style: italic; } .question { margin-bottom: 2rem; }
code { padding: 0 .2rem; background: var(--soft); border: 1px solid var(--line); border-radius: 4px; }
dl { display: grid; grid-template-columns: max-content 1fr; gap: .2rem 1rem; font-size: .9em; } dt { font-weight: 600; } dd { margin: 0; }
h4 { margin: .8rem 0 0; } label { display: block; margin: .5rem 0; cursor: pointer; font-weight: 600; } .question { max-width: 60rem; }
.marked { font-weight: 700; outline: 1px solid var(--warn); }
@media screen { .answers, label:has(:not(:checked)) + section { display: none; } }
@media screen and (min-width: 64rem) { .file { display: grid; grid-template-columns: repeat(2, minmax(0, 1fr)); gap: 2rem; align-items: start; } .file > .code { position: sticky; top: 1rem; max-height: calc(100vh - 2rem); } }
@media print { :root { color-scheme: light; --quiet: #666; --soft: #fff; --line: #bbb; } body { max-width: none; } pre { font-size: 10px; } details, label { display: none; } h3, h4 { break-after: avoid; } .question, .answers pre, dl { break-inside: avoid; } .open, .answers { break-before: page; } }
`;
