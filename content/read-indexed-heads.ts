import type { LessonHead } from './lesson.ts';
import { lookUpFrontMatter, readLessonIndex } from './lesson-index.ts';
import { scanLessons } from './scan-lessons.ts';

class NotInIndexError extends Error {}

/**
 * Reads all lesson heads from the prebuilt index, or returns null if a lesson has changed since the
 * build. This avoids loading the YAML parser, which would take longer than the rest of a simple
 * command.
 */
export function readIndexedHeads(root: string): LessonHead[] | null {
  const index = readLessonIndex(root);
  try {
    return scanLessons(root, (text) => {
      const frontMatter = lookUpFrontMatter(index, text);
      if (!frontMatter) throw new NotInIndexError();
      return frontMatter;
    });
  } catch (error) {
    if (error instanceof NotInIndexError) return null;
    throw error;
  }
}
