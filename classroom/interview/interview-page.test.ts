import { expect, it } from 'vitest';
import type { InterviewQuestion } from '../../grader/index.ts';
import { diffLine, type LineEdit } from '../../grader/interview/line-edit.ts';
import { renderInterviewPage } from './interview-page.ts';

const source = { exercise: { title: 'Warm-up' }, file: 'a.ts' } as InterviewQuestion['source'];
const answer = { topics: [], failure: '', others: [] };
const lines = ['a', 'b'].map((text, index) => ({ number: index + 1, text }));

it.each<[string, LineEdit, string]>([
  ['line 2 is deleted', { type: 'delete', line: 2 }, '1 a - 2 b'],
  ['line 1 becomes <code>&lt;</code>', { type: 'replace', line: 1, text: '<' }, '- 1 a + &lt; 2 b'],
  ['line 1 is followed by <code>c</code>', { type: 'insert', line: 1, text: 'c' }, '1 a + c 2 b'],
  ['line 2 moves above line 1', { type: 'move', line: 2, text: 'b', above: 1 }, '+ b 1 a - 2 b'],
])('asks what goes wrong if %s, and shows it as a diff', (words, edit, shown) => {
  const questions = [{ source, edit, answer, diff: lines.flatMap((line) => diffLine(line, edit)) }];
  const page = renderInterviewPage({
    title: '',
    learner: { id: 'ada', name: '' },
    seed: 1,
    questions,
  });
  expect(page).toContain(`What goes wrong if ${words}?`);
  const [code] = /<pre class="code">.*?<\/pre>/s.exec(page)!;
  expect(code.replace(/(<.*?>|\s)+/g, ' ').trim()).toBe(shown);
});
