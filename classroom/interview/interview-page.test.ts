import { expect, it } from 'vitest';
import type { InterviewQuestion } from '../../grader/index.ts';
import { markup } from '../../text/index.ts';
import { renderInterviewPage } from './interview-page.ts';

type Source = InterviewQuestion['source'];

const createSource = (file: string) => ({ exercise: { title: '' }, file }) as Source;
const createQuestion = (source: Source, name: string): InterviewQuestion => ({
  source,
  kind: 'symptom',
  lines: [1],
  listing: [{ number: 1, text: `code-${source.file}`, isProvided: false }],
  closed: { prompt: markup`recall-${name}`, answer: markup`design-${name}`, criterion: 'knows it' },
  open: { prompt: markup`ask-${name}`, answer: markup`answer-${name}`, criterion: 'finds it' },
});

it('asks everything from memory before it shows a file, and keeps the answers closed or at the end', () => {
  const [a, b] = [createSource('a'), createSource('b')];
  const questions = [createQuestion(a, 'x'), createQuestion(b, 'y'), createQuestion(a, 'z')];
  const page = renderInterviewPage({
    title: '',
    learner: { id: 'ada', name: '' },
    seed: 1,
    questions,
  });
  const visible = page.replace(/<details>.*?<\/details>/gs, '');
  expect(visible.match(/(recall|design|ask|code|answer)-\w/g)?.join(' ')).toBe(
    'recall-x recall-z recall-y ask-x ask-z code-a ask-y code-b design-x answer-x design-z answer-z design-y answer-y',
  );
  expect(page).toMatch(/2 points<.*From memory, knows it.*With the code open, finds it/);
});
