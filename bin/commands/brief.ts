import { parseMarkdown, printedSetting, typesetAll, withNotice } from '../../content/index.ts';
import { readCatalog, readTextFile } from '../../exercises/index.ts';
import { courseRoot } from '../../grader/index.ts';
import { printLines } from '../../text/index.ts';
import { languageHere, loadWording } from '../choose-language.ts';
import { findExercise } from '../find-exercise.ts';
import { pageStyle, printPainted } from '../terminal.ts';

/** Prints what an exercise asks for, for pagers and pipes. Throws UsageError. */
export async function brief(name: string): Promise<void> {
  const exercise = findExercise(readCatalog(courseRoot), name);
  const { text, language } = readTextFile(exercise, 'brief', languageHere());
  await printMarkdown(text, language);
}

/** Prints a text of this language with the address of each link behind it. */
export async function printMarkdown(text: string, language: string): Promise<void> {
  const style = pageStyle();
  const setting = printedSetting(style, await loadWording(language));
  printPainted(printLines(withNotice(typesetAll(parseMarkdown(text), setting), setting), style));
}
