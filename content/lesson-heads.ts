import type { LessonHead } from './lesson.ts';
import { headsIn } from './lesson-folders.ts';
import { lookUp, readLessonIndex } from './lesson-index.ts';
import { readFrontMatter } from './markdown/front-matter.ts';
import { wordingFor } from './read-wording.ts';
import { translateHead } from './translated-head.ts';

/** Reads what every list needs, in course order. A lesson that is not translated is the original. Throws AuthorError. */
export function readLessonHeads(root: string, language = 'en'): LessonHead[] {
  const index = readLessonIndex(root);
  const heads = headsIn(
    root,
    (text, file) => lookUp(index, text) ?? readFrontMatter(text, file).facts,
  );
  const wording = wordingFor(root, language);
  return wording ? heads.map((head) => translateHead(head, wording)) : heads;
}
