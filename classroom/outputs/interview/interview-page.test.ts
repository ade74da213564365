import { expect, it } from 'vitest';
import type { InterviewQuestion } from '../../../grader/index.ts';
import { renderInterviewPage, type Sheet } from './interview-page.ts';

const createQuestion = (name: string): InterviewQuestion => ({
  question: `ask-${name} about \`a<b\``,
  answer: `secret-${name}`,
  guide: { full: 'secret-full', partial: 'secret-partial', none: 'secret-none' },
  followUp: { question: 'secret-next', answer: 'secret-last' },
});
const sheet: Sheet = {
  title: 'Week 1',
  learner: { id: 'ada', name: '' },
  seed: 1,
  exercise: 'etcd/watch',
  hasPassed: true,
  questions: {
    design: createQuestion('design'),
    failure: createQuestion('failure'),
    change: createQuestion('change'),
  },
  files: [{ path: 'watch.ts', text: 'first\r\n\r\nthird\n' }],
};

it('asks the general questions and the design question before it shows the code', () => {
  expect(renderInterviewPage(sheet)).toMatch(
    /10 points.*Before.*1\. Take me.*2\. What does.*3\. ask-design about <code>a&lt;b<\/code>.*code in view.*4\. ask-failure.*5\. ask-change/s,
  );
});

it('puts every answer behind a toggle, and none on the pages with the code', () => {
  const [questions, code] = renderInterviewPage(sheet).split('<aside>') as [string, string];
  expect(questions.match(/secret-\w+/g)).toHaveLength(18);
  expect(questions.replace(/<\/label>\n<dl>.*?<\/dl>/g, '')).not.toContain('secret');
  expect(code).not.toMatch(/secret|ask-/);
  expect(code.match(/(?<=<span>).*/g)).toEqual(['   1  first', '   2  ', '   3  third']);
});

it('has only the general questions if none are written', () => {
  const page = renderInterviewPage({ ...sheet, questions: null });
  expect(page.match(/<article>/g)).toHaveLength(2);
  expect(page).toContain('· 4 points');
  expect(page).not.toContain('code in view');
});
