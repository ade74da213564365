import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { stringify } from 'yaml';
import { readCatalog } from '../exercises/index.ts';
import { courseRoot } from './course-root.ts';
import { readInterviewQuestions } from './interview-questions.ts';

const folder = mkdtempSync(join(tmpdir(), 'course-interview-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const question = {
  question: 'Why?',
  answer: 'Because.',
  guide: { full: 'All.', partial: 'Half.', none: 'Nothing.' },
  followUp: { question: 'And then?', answer: 'That.' },
};
const valid = { design: question, failure: question, change: question };
const withChange = (change: object) => stringify({ ...valid, change: { ...question, ...change } });

it('finds valid questions for every exercise but the warm-up', () => {
  const without = readCatalog(courseRoot).filter((each) => !readInterviewQuestions(each.answerKey));
  expect(without.map(({ id }) => id)).toEqual(['start/warm-up']);
});

it('reads a file that Windows saved as UTF-16', () => {
  writeFileSync(join(folder, 'interview.yaml'), `\ufeff${stringify(valid)}`, 'utf16le');
  expect(readInterviewQuestions(folder)).toEqual(valid);
});

it.each([
  ['is empty. Fix: use exactly these keys: design, failure, change.', ''],
  ['is not valid YAML: Map keys must be unique at line 2', 'design: a\ndesign: b'],
  ['change is missing', stringify({ ...valid, change: undefined })],
  ['change.followup is not a known key', withChange({ followUp: undefined, followup: 'Why?' })],
  [
    'change.guide is "Listen.". Fix: use exactly these keys: full, partial, none.',
    withChange({ guide: 'Listen.' }),
  ],
  ['change.answer is empty. Fix: fill it in.', withChange({ answer: ' ' })],
  ['change.answer is 3. Fix: write text there', withChange({ answer: 3 })],
])('rejects a file with the message: %s', (message, text) => {
  writeFileSync(join(folder, 'interview.yaml'), text);
  expect(() => readInterviewQuestions(folder)).toThrow(`interview.yaml: ${message}`);
});
