import { stripVTControlCharacters } from 'node:util';
import stringWidth from 'string-width';
import { describe, expect, it } from 'vitest';
import { readGlossary } from '../glossary.ts';
import { readLessonHeads } from '../lesson-heads.ts';
import { readLesson } from '../lessons.ts';
import { kitchenSinkGlossary, kitchenSinkLesson } from '../testing/kitchen-sink-lesson.ts';
import { createLesson, createLessonFolder } from '../testing/lesson-folder.ts';
import { formatLesson } from './format-lesson.ts';
import {
  formatChoiceFeedback,
  formatQuestion,
  formatQuiz,
  formatQuizAnswers,
} from './format-quiz.ts';

// Read the golden files before you accept a change with RECORD=1.
const golden = (name: string) => `./golden/${name}.txt`;

function lesson() {
  const root = createLessonFolder({
    'etcd/01-revisions/en.md': kitchenSinkLesson,
    'glossary.en.yaml': kitchenSinkGlossary,
  });
  return readLesson(readLessonHeads(root)[0]!, readGlossary(root));
}

describe('a lesson as text', () => {
  it('matches the golden file at 80 columns', async () => {
    await expect(formatLesson(lesson(), { width: 80 })).toMatchFileSnapshot(golden('lesson-80'));
  });

  it('matches the golden file at 50 columns', async () => {
    await expect(formatLesson(lesson(), { width: 50 })).toMatchFileSnapshot(golden('lesson-50'));
  });

  it('has the same text with and without color', () => {
    const colored = formatLesson(lesson(), {
      width: 80,
      color: (text, styles) => (styles.includes('strong') ? `\u001B[1m${text}\u001B[22m` : text),
    });
    const normalize = (text: string) => text.replaceAll('`', '').replace(/\s+/g, '');
    expect(colored).toContain('\u001B[1mkeeps history\u001B[22m');
    expect(normalize(stripVTControlCharacters(colored))).toBe(
      normalize(formatLesson(lesson(), { width: 80 })),
    );
  });

  it.each([40, 66, 80, 120])(
    'stays within %i columns, except for diagrams, code and URLs',
    (width) => {
      const wide = formatLesson(lesson(), { width })
        .split('\n')
        .filter((line) => stringWidth(line) > width);
      for (const line of wide) expect(line).toMatch(/revision$|^ {4}func|https:/);
    },
  );

  it("doesn't reveal the quiz answers", () => {
    const text = formatLesson(lesson(), { width: 80 });
    expect(text).not.toContain('does not compare values');
    expect(text).toContain('`npx course quiz etcd/revisions`');
  });

  it('omits empty sections', () => {
    expect(formatLesson(createLesson('Only this.\n'), { width: 80 })).toBe(
      [
        'Revisions',
        '=========',
        'etcd/revisions, 12 minutes',
        '',
        'Every change has a number.',
        '',
        'Only this.',
        '',
        'Sources',
        '-------',
        '',
        '- the manual',
        '',
      ].join('\n'),
    );
  });
});

describe('a quiz as text', () => {
  it('has numbered questions and lettered choices', async () => {
    await expect(formatQuiz(lesson(), { width: 80 })).toMatchFileSnapshot(golden('quiz'));
  });

  it('explains why each choice is right or wrong', async () => {
    await expect(formatQuizAnswers(lesson(), { width: 80 })).toMatchFileSnapshot(
      golden('quiz-answers'),
    );
  });

  it('can be formatted one question at a time', () => {
    const block = lesson().blocks.find(({ type }) => type === 'quiz')!;
    const question = block.type === 'quiz' ? block.questions[1]! : undefined!;
    expect(formatQuestion(question, 2, { width: 80 })).toBe(
      '2. And `delete` of a key that is not there?\n\n   a) A revision.\n   b) No revision.\n',
    );
    expect(formatChoiceFeedback(question, 0, { width: 80 })).toBe(
      'a) Incorrect: Only writes make one.\n',
    );
    expect(formatChoiceFeedback(question, 1, { width: 80 })).toBe(
      'b) Correct: Nothing was written.\n',
    );
  });

  it('is empty for a lesson without a quiz', () => {
    expect(formatQuiz(createLesson('Hello.\n'), { width: 80 })).toBe('');
  });
});
