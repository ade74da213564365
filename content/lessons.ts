import { readFileSync } from 'node:fs';
import { type Glossary, readGlossary } from './glossary.ts';
import type { Lesson, LessonBlock, LessonHead, Question } from './lesson.ts';
import { addGoals, type LessonGoal } from './lesson-goals.ts';
import { readLessonHeads } from './lesson-heads.ts';
import { readFrontMatter, readTranslatedFrontMatter } from './markdown/front-matter.ts';
import { readBlocks } from './markdown/read-blocks.ts';
import { shuffleChoices } from './shuffle-choices.ts';
import { anyTerm } from './translated-head.ts';

/**
 * Reads and validates every lesson in course order. `root` is the course's own directory. Throws
 * AuthorError.
 */
export function readLessons(root: string, language = 'en'): Lesson[] {
  const glossary = readGlossary(root, language);
  return readLessonHeads(root, language).map((head) => readLesson(head, glossary));
}

/**
 * Reads one complete lesson, adding a section for any of `goals` that belong to it. Throws
 * AuthorError.
 */
export function readLesson(
  head: LessonHead,
  glossary: Glossary,
  goals: readonly LessonGoal[] = [],
): Lesson {
  const split = head.wording ? readTranslatedFrontMatter : readFrontMatter;
  const { body } = split(readFileSync(head.file, 'utf8'), head.file);
  // A stale translation may use a term that has left the glossary.
  const terms = head.wording?.isStale ? anyTerm : glossary;
  const blocks = readBlocks(addGoals(body, head.id, goals), terms, head.file).map(
    shuffleQuizChoices,
  );
  return { ...head, body, blocks };
}

function shuffleQuizChoices(block: LessonBlock): LessonBlock {
  if (block.type !== 'quiz') return block;
  const shuffle = (question: Question): Question => ({
    ...question,
    choices: shuffleChoices(question.id, question.choices),
  });
  return {
    ...block,
    questions: block.questions.map(shuffle),
    checkpointQuestions: block.checkpointQuestions?.map(shuffle) ?? [],
    bugQuestions: block.bugQuestions?.map(shuffle) ?? [],
  };
}
