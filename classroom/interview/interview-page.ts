import type { InterviewQuestion } from '../../grader/index.ts';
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
  const body = markup`<h1>Interview with ${name}</h1>
<p class="quiet">${title} · ${learner.id} · seed ${seed} · The code is shown without its comments.</p>
${questions.map(renderQuestion)}
<section class="answers">
<h1>Answers for the interview with ${name}</h1>
${questions.map((question, index) => markup`<h2>Answer ${index + 1}: line ${question.edit.line} of ${question.source.file}</h2>${renderAnswer(question)}`)}
</section>`;
  return renderPage(`Interview with ${name}`, body, { style });
}

function renderQuestion(question: InterviewQuestion, index: number): Markup {
  const { source, edit, diff } = question;
  const code = diff.map((line) => {
    if (!line) return markup`<span>       ⋮</span>`;
    const text = `${line.sign} ${String(line.number ?? '').padStart(4)}  ${line.text}`;
    if (line.sign === ' ') return markup`<span>${text}</span>`;
    return line.sign === '-' ? markup`<del>${text}</del>` : markup`<ins>${text}</ins>`;
  });
  return markup`<section class="question">
<h2>Question ${index + 1}: ${source.exercise.title} (${source.file})</h2>
<p>What goes wrong if ${describeEdit(edit)}? Give an input that shows it.</p>
<pre class="code">${code}</pre>
<details><summary>Show the answer</summary>${renderAnswer(question)}</details>
</section>
`;
}

function describeEdit(edit: InterviewQuestion['edit']): Markup {
  switch (edit.type) {
    case 'delete':
      return markup`line ${edit.line} is deleted`;
    case 'replace':
      return markup`line ${edit.line} becomes <code>${edit.text.trim()}</code>`;
    case 'insert':
      return markup`line ${edit.line} is followed by <code>${edit.text.trim()}</code>`;
    case 'move':
      return markup`line ${edit.line} moves above line ${edit.above}`;
  }
}

function renderAnswer({ answer }: InterviewQuestion): Markup {
  return markup`<p class="quiet">The student's code passes this test, and the changed code fails it. “Expected” is the right result, and “received” is the result after the change. Other inputs may show the same mistake.</p>
<pre>${answer.failure}</pre>
${answer.others.length > 0 && markup`<p class="quiet">The change also fails these tests:</p><pre>${answer.others.join('\n')}</pre>`}`;
}

const style = `
body { max-width: 62rem; } pre { white-space: pre-wrap; overflow-wrap: anywhere; }
.code > * { display: block; padding-left: 10ch; text-indent: -10ch; text-decoration: none; }
del, ins { font-weight: 700; } del { background: color-mix(in srgb, var(--bad) 15%, transparent); } ins { background: color-mix(in srgb, var(--good) 15%, transparent); }
p code { padding: .1rem .3rem; background: var(--soft); border: 1px solid var(--line); border-radius: 4px; }
.answers { display: none; }
@media print { :root { color-scheme: light; --quiet: #444; --soft: #fff; --line: #bbb; } body { max-width: none; } pre { font-size: 10px; break-inside: avoid; } p { break-after: avoid; } details { display: none; } .question { break-inside: avoid; } .answers { display: block; break-before: page; } }
`;
