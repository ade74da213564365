import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Glossary } from './glossary.ts';
import type { LessonHead } from './lesson.ts';
import { minutesAtPace } from './lesson-size.ts';
import { readTranslatedFrontMatter } from './markdown/front-matter.ts';
import { readBlocks } from './markdown/read-blocks.ts';
import type { Wording } from './wording.ts';

/** Terms are checked when the lesson is opened. */
const anyTerm: Glossary = { entries: [], find: (term) => ({ term, definition: '' }) };

/** The head of a lesson's translation, with the original's sources; the original where there is none. Throws AuthorError. */
export function translateHead(original: LessonHead, wording: Wording): LessonHead {
  const { language, pace } = wording;
  const file = join(dirname(original.file), `${language}.md`);
  if (!existsSync(file)) return original;
  const { facts, body } = readTranslatedFrontMatter(readFileSync(file, 'utf8'), file);
  const minutes = minutesAtPace(readBlocks(body, anyTerm, file), pace);
  return { ...original, ...facts, minutes, language, wording, file };
}
