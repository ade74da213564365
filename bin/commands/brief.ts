import {
  createPrintOptions,
  parseMarkdown,
  typesetAll,
  withTranslationNotice,
} from '../../content/index.ts';
import { readCatalog, readTextFile, type TextFile } from '../../exercises/index.ts';
import { courseRoot } from '../../grader/index.ts';
import { findExercise } from '../../presenter/index.ts';
import { renderLines } from '../../text/index.ts';
import { getActiveLanguage, loadWording } from '../choose-language.ts';
import { openSessionToRead } from '../session.ts';
import { findDefaultExercise } from '../status.ts';
import { getPageStyle, printColored } from '../terminal.ts';

/** Prints an exercise's brief, for pagers and pipes. Throws UsageError. */
export async function brief(
  name: string | undefined,
  options: { readonly workspace?: string },
): Promise<void> {
  const exercise = name
    ? findExercise(readCatalog(courseRoot), name)
    : await findDefaultExercise(await openSessionToRead(options.workspace));
  await printMarkdown(readTextFile(exercise, 'brief', getActiveLanguage()));
}

/** Renders a Markdown file, with each link's URL after its text. */
export async function printMarkdown(file: TextFile): Promise<void> {
  const style = getPageStyle();
  const layout = createPrintOptions(style, await loadWording(file));
  printColored(
    renderLines(withTranslationNotice(typesetAll(parseMarkdown(file.text), layout), layout), style),
  );
}
