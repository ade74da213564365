import { readGoals } from '../../cluster/index.ts';
import {
  findLesson,
  lessonText,
  readGlossary,
  readLesson,
  readLessonHeads,
} from '../../content/index.ts';
import { courseRoot } from '../../grader/index.ts';
import { formatCd } from '../../learner/index.ts';
import { languageHere } from '../choose-language.ts';
import { pageStyle, printPainted } from '../terminal.ts';

/** Prints a lesson as text, for pagers and pipes. */
export function read(id: string): void {
  const language = languageHere();
  const head = findLesson(readLessonHeads(courseRoot, language), id);
  const lesson = readLesson(head, readGlossary(courseRoot, language), readGoals(courseRoot));
  printPainted(lessonText(lesson, pageStyle(), () => formatCd(process.cwd())));
}
