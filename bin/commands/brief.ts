import { withNotice } from '../../content/typeset/notice.ts';
import { parseMarkdown } from '../../content/typeset/parse.ts';
import { printedSetting } from '../../content/typeset/setting.ts';
import { typesetAll } from '../../content/typeset/typeset.ts';
import { readCatalog } from '../../exercises/catalog.ts';
import { readTextFile } from '../../exercises/translations.ts';
import { courseRoot } from '../../grader/index.ts';
import { printLines } from '../../text/print-lines.ts';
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
