import { expect, it } from 'vitest';
import type { InterviewQuestion } from '../../grader/index.ts';
import { markup } from '../../text/index.ts';
import { renderInterviewPage } from './interview-page.ts';

type Source = InterviewQuestion['source'];

const createSource = (file: string) => ({ exercise: { title: '' }, file }) as Source;
const createQuestion = (source: Source, name: string): InterviewQuestion => ({
  source,
  kind: 'rule',
  lines: [1],
  listing: [{ number: 1, text: `code-${source.file}`, isProvided: false }],
  setting: markup``,
  input: [],
  prompt: markup`ask-${name}`,
  answer: markup`answer-${name}`,
  guide: [markup`wrong`, markup`partly`, markup`right`],
});

it('shows each file once, and keeps the answers closed or at the end, in the same order', () => {
  const [a, b] = [createSource('a'), createSource('b')];
  const questions = [createQuestion(a, 'x'), createQuestion(b, 'y'), createQuestion(a, 'z')];
  const page = renderInterviewPage({
    title: '',
    learner: { id: 'ada', name: '' },
    seed: 1,
    questions,
  });
  const visible = page.replace(/<details>.*?<\/details>/gs, '');
  expect(visible.match(/(ask|code|answer)-\w/g)?.join(' ')).toBe(
    'ask-x ask-z code-a ask-y code-b answer-x answer-z answer-y',
  );
  expect(page).toContain('<dt>2 points</dt><dd>right</dd>');
});
