import { expect, it } from 'vitest';
import { findWrongSize, measureLesson, minutesToRead } from './lesson-size.ts';
import { readLessons } from './lessons.ts';
import { createLessonFolder, frontMatter } from './testing/lesson-folder.ts';

const simulation = '\n\n```simulation\netcd/watch\n```\n\n';
const words = (count: number) => Array.from({ length: count }, () => 'word').join(' ');

/** The only lesson of a course, with this text. */
function makeLesson(text: string, minutes = 2) {
  const head = frontMatter.replace(/minutes: \d+/, `minutes: ${minutes}`);
  return readLessons(createLessonFolder({ 'etcd/01-watch/en.md': `${head}${text}` }))[0]!;
}

const said = (text: string, minutes?: number) =>
  findWrongSize(makeLesson(text, minutes)).map(({ message }) =>
    message.replace(/^.*?en\.md: /, ''),
  );

it('counts what is read before something can be done, and nothing below More', () => {
  const lesson = makeLesson(`${words(30)}${simulation}${words(70)}\n\n## More\n\n${words(900)}`);
  expect(measureLesson(lesson)).toEqual({
    words: 100,
    wordsBeforeDoing: 30,
    doings: 1,
    questions: 0,
  });
});

it('finds nothing wrong with a short lesson that lets its readers do something', () => {
  expect(said(`${words(30)}${simulation}`)).toEqual([]);
});

it('says what is too long, and what would be honest', () => {
  expect(said(`${words(300)}${simulation}${words(1000)}`, 12)).toEqual([
    'has 1300 words. Fix: keep 1200 and move the rest below ## More.',
    'gives the reader nothing to do for the first 300 words. Fix: add an activity within the first 250.',
  ]);
  expect(said(words(130), 1)).toEqual([
    'gives the reader nothing to do. Fix: add a simulation or a try fence.',
  ]);
  expect(said(`${words(650)}`, 3).at(-1)).toBe(
    'minutes is 3, but the lesson takes 5. Fix: set it to 5.',
  );
});

it('gives a simulation two minutes and a question half of one', () => {
  expect(minutesToRead({ words: 650, wordsBeforeDoing: 0, doings: 2, questions: 4 })).toBe(11);
});
