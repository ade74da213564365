import type { LessonHead } from './lesson.ts';
import { lookUpFrontMatter, readLessonIndex } from './lesson-index.ts';
import { readFrontMatter } from './markdown/front-matter.ts';
import { wordingFor } from './read-wording.ts';
import { scanLessons } from './scan-lessons.ts';
import { translateHead } from './translated-head.ts';

/**
 * Reads the metadata of all lessons in course order. Untranslated lessons fall back to English.
 * Throws AuthorError.
 */
export function readLessonHeads(root: string, language = 'en'): LessonHead[] {
  const index = readLessonIndex(root);
  const heads = scanLessons(
    root,
    (text, file) => lookUpFrontMatter(index, text) ?? readFrontMatter(text, file).frontMatter,
  );
  const wording = wordingFor(root, language);
  return wording ? heads.map((head) => translateHead(head, wording)) : heads;
}
