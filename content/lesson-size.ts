import type { Token } from 'marked';
import { AuthorError } from '../exercises/index.ts';
import type { Lesson } from './lesson.ts';
import { isMoreHeading } from './markdown/markdown.ts';
import { countWords, proseOf } from './markdown/prose.ts';
import type { Pace } from './wording.ts';

const most = { words: 1200, wordsBeforeDoing: 250 } as const;

/** What a lesson asks of its readers; what stands under More does not count. */
export interface LessonSize {
  readonly words: number;
  /** Words before the first simulation or the first command to try; null where there is none. */
  readonly wordsBeforeDoing: number | null;
  readonly doings: number;
  readonly questions: number;
}

/** Measures the text above More. */
export function measureLesson({ blocks }: Pick<Lesson, 'blocks'>): LessonSize {
  return measureBlocks(blocks, countWords);
}

function measureBlocks(
  blocks: Lesson['blocks'],
  count: (tokens: readonly Token[]) => number,
): LessonSize {
  const size = { words: 0, wordsBeforeDoing: null as number | null, doings: 0, questions: 0 };
  for (const block of blocks) {
    if (block.type === 'quiz') size.questions += block.questions.length;
    if (block.type === 'simulation' || block.type === 'try') {
      size.doings += 1;
      size.wordsBeforeDoing ??= size.words;
    }
    if (block.type !== 'markdown') continue;
    const more = block.tokens.findIndex(isMoreHeading);
    size.words += count(more < 0 ? block.tokens : block.tokens.slice(0, more));
    if (more >= 0) break;
  }
  return size;
}

/** Minutes for a careful reader in a foreign language: 130 words, half a simulation or two questions a minute. */
export function minutesToRead(
  { words, doings, questions }: LessonSize,
  wordsAMinute = 130,
): number {
  return Math.max(1, Math.round(words / wordsAMinute + 2 * doings + questions / 2));
}

/** Letters of the scripts that put no blanks between words. */
const unspaced = /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Thai}]/gu;

/** The minutes of a translation. Where the pace names characters, each counts as its share of a word. */
export function minutesAtPace(blocks: Lesson['blocks'], { words, characters }: Pace): number {
  const count = (tokens: readonly Token[]): number => {
    if (!characters) return countWords(tokens);
    const prose = proseOf(tokens).join(' ');
    const spaced = prose.replace(unspaced, ' ').match(/[\p{L}\p{N}]\S*/gu) ?? [];
    return spaced.length + ((prose.match(unspaced)?.length ?? 0) * words) / characters;
  };
  return minutesToRead(measureBlocks(blocks, count), words);
}

/** What is wrong with the size of a lesson, or with the minutes that it promises. */
export function findWrongSize(lesson: Lesson): AuthorError[] {
  const size = measureLesson(lesson);
  const minutes = minutesToRead(size);
  const wrong = (field: string, problem: string, fix: string) =>
    new AuthorError(lesson.file, field, problem, fix);
  const { words, wordsBeforeDoing: before } = size;
  return [
    ...(words > most.words
      ? [wrong('', `has ${words} words`, `keep ${most.words} and move the rest below ## More`)]
      : []),
    ...(before === null
      ? [wrong('', 'gives the reader nothing to do', 'add a simulation or a try fence')]
      : []),
    ...(before !== null && before > most.wordsBeforeDoing
      ? [
          wrong(
            '',
            `gives the reader nothing to do for the first ${before} words`,
            `add an activity within the first ${most.wordsBeforeDoing}`,
          ),
        ]
      : []),
    ...(minutes !== lesson.minutes
      ? [
          wrong(
            'minutes',
            `is ${lesson.minutes}, but the lesson takes ${minutes}`,
            `set it to ${minutes}`,
          ),
        ]
      : []),
  ];
}
