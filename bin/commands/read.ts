import { readGoals } from '../../cluster/index.ts';
import { findLesson } from '../../content/find-lesson.ts';
import { readGlossary } from '../../content/glossary.ts';
import { readLessonHeads } from '../../content/lesson-heads.ts';
import { readLesson } from '../../content/lessons.ts';
import { lessonText } from '../../content/print/lesson-text.ts';
import { courseRoot } from '../../grader/index.ts';
import { formatCd } from '../../learner/command-folder.ts';
import { languageHere } from '../choose-language.ts';
import { pageStyle, printPainted } from '../terminal.ts';

/** Prints a lesson as text, for pagers and pipes. */
export function read(id: string): void {
  const language = languageHere();
  const head = findLesson(readLessonHeads(courseRoot, language), id);
  const lesson = readLesson(head, readGlossary(courseRoot, language), readGoals(courseRoot));
  printPainted(lessonText(lesson, pageStyle(), () => formatCd(process.cwd())));
}
