import type { Lesson } from '../../content/lesson.ts';
import { readLessons } from '../../content/lessons.ts';
import { courseRoot } from '../../grader/course-root.ts';

const lessonsByLanguage = new Map<string, readonly Lesson[]>();

/** Returns the course's lessons. Parsing them is slow, so the test files of a process share them. */
export function getCourseLessons(language = 'en'): readonly Lesson[] {
  return lessonsByLanguage.getOrInsertComputed(language, () => readLessons(courseRoot, language));
}
