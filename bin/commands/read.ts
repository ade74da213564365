import { readGoals } from '../../cluster/index.ts';
import {
  findLesson,
  formatLesson,
  readGlossary,
  readLesson,
  readLessonHeads,
} from '../../content/index.ts';
import { courseRoot } from '../../grader/index.ts';
import { formatCd } from '../../learner/index.ts';
import { getActiveLanguage } from '../choose-language.ts';
import { getPageStyle, printColored } from '../terminal.ts';

/** Prints a lesson as text, for pagers and pipes. */
export function read(id: string): void {
  const language = getActiveLanguage();
  const head = findLesson(readLessonHeads(courseRoot, language), id);
  const lesson = readLesson(
    head,
    readGlossary(courseRoot, language),
    readGoals(courseRoot, language),
  );
  printColored(formatLesson(lesson, getPageStyle(), () => formatCd(process.cwd())));
}
