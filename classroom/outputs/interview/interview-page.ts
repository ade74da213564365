import type { InterviewQuestion, InterviewQuestions } from '../../../grader/index.ts';
import { type Markup, markup } from '../../../text/index.ts';
import { splitLines } from '../../points/adjustments/find-line.ts';
import type { StoredLearner } from '../../store/parse-rows.ts';
import { renderPage } from '../pages/page.ts';
import { renderInlineCode } from '../pages/question-item.ts';
import { generalQuestions } from './general-questions.ts';

/** What a teacher needs to interview one student about one exercise. */
export interface Sheet {
  /** The assignment's title. */
  readonly title: string;
  readonly learner: Pick<StoredLearner, 'id' | 'name'>;
  readonly seed: number;
  readonly exercise: string;
  readonly hasPassed: boolean;
  /** Null if nobody has written questions for the exercise. */
  readonly questions: InterviewQuestions | null;
  /** The exercise's file, and then the files that it imports. */
  readonly files: readonly { readonly path: string; readonly text: string }[];
}

const pointsPerQuestion = 2;

/**
 * Renders a sheet. On screen, the code and each answer are hidden until the teacher shows them. On
 * paper, the code starts a new page, so that the student can have it without the answers.
 */
export function renderInterviewPage(sheet: Sheet): string {
  const { title, learner, seed, exercise, hasPassed, questions, files } = sheet;
  const name = learner.name || learner.id;
  const closed = questions ? [...generalQuestions, questions.design] : generalQuestions;
  const open = questions ? [questions.failure, questions.change] : [];
  const points = pointsPerQuestion * (closed.length + open.length);
  const body = markup`<main>
<h1>Interview with ${name}</h1>
<p class="quiet">${title} · ${exercise} · ${learner.id} · seed ${seed} · ${points} points</p>
<p>Read the answers and the code in private first. Accept any sound answer, in the student's own words. Ask the follow-up if an answer sounds memorized, and give at most 1 point if they can't answer it. Print this sheet single-sided, and hand over only the pages with the code.</p>
${!hasPassed && markup`<p class="warn">This code hasn't passed all its tests. If a question is about a part that's missing or wrong, ask how they would write it.</p>`}
<h2>Before the student sees the code</h2>
${closed.map((question, index) => renderQuestion(question, index + 1))}
${open.length > 0 && markup`<h2>With the code in view</h2>`}
${open.map((question, index) => renderQuestion(question, closed.length + index + 1))}
</main>
<aside>
${renderToggle('the code')}
<section tabindex="0">${files.map(({ path, text }) => markup`<h2>${path} <span class="quiet">· ${name}</span></h2>${renderCode(text)}`)}</section>
</aside>`;
  return renderPage(`Interview with ${name}`, body, { style });
}

function renderQuestion(
  { question, answer, guide, followUp }: InterviewQuestion,
  number: number,
): Markup {
  const rows = [
    ['Answer', answer],
    ['2 points', guide.full],
    ['1 point', guide.partial],
    ['0 points', guide.none],
    ['Follow-up', followUp.question],
    ['Its answer', followUp.answer],
  ] as const;
  return markup`<article>
<h3>${number}. ${renderInlineCode(question)}</h3>
${renderToggle(`answer ${number}`)}
<dl>${rows.map(([term, text]) => markup`<dt>${term}</dt><dd>${renderInlineCode(text)}</dd>`)}</dl>
</article>
`;
}

/** Hides the next element on screen. Unlike a closed `details` element, it's still printed. */
function renderToggle(name: string): Markup {
  return markup`<label><input type="checkbox" autocomplete="off"> Show ${name}</label>`;
}

function renderCode(text: string): Markup {
  const lines = splitLines(text.trimEnd());
  return markup`<pre>${lines.map((line, index) => markup`<span>${String(index + 1).padStart(4)}  ${line}\n</span>`)}</pre>`;
}

const style = `
body { max-width: 110rem; overflow-wrap: anywhere; } article { max-width: 46rem; }
pre { white-space: pre-wrap; tab-size: 2; } pre > span { display: block; padding-left: 10ch; text-indent: -10ch; }
code { padding: 0 .2rem; background: var(--soft); border: 1px solid var(--line); border-radius: 4px; }
dl { display: grid; grid-template-columns: max-content 1fr; gap: .2rem 1rem; margin: .3rem 0; } dt { color: var(--quiet); } dd { margin: 0; }
label { display: block; width: fit-content; margin: .3rem 0; cursor: pointer; color: var(--quiet); } aside h2 { margin-top: 1rem; }
@media screen { label:has(:not(:checked)) + * { display: none; } }
@media screen and (min-width: 64rem) { body { display: grid; grid-template-columns: minmax(0, 2fr) minmax(0, 3fr); gap: 2rem; align-items: start; } aside { position: sticky; top: 1rem; } aside > section { max-height: calc(100vh - 4rem); overflow-y: auto; } }
@media print { :root { color-scheme: light; --quiet: #555; --warn: #000; --soft: #fff; --line: #bbb; } body { max-width: none; } h2 { margin-top: 1rem; } h3 { font-size: 12px; } pre { padding: 0; border: 0; font-size: 10px; } label { display: none; } article { break-inside: avoid; } aside { break-before: page; } }
`;
