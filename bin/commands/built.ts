import { join } from 'node:path';
import { builtWords, renderBuiltPage, saveBuiltPage } from '../../presenter/index.ts';
import { getActiveLanguage } from '../choose-language.ts';
import { openSessionToRead } from '../session.ts';
import { readCurrentProgress } from '../status.ts';
import { printData, printText } from '../terminal.ts';

/**
 * Prints a Markdown summary of what the learner has built, or saves it in the workspace. Throws
 * UsageError.
 */
export async function built(options: { workspace?: string; save?: boolean }): Promise<void> {
  const language = getActiveLanguage();
  const session = await openSessionToRead(options.workspace, language);
  await readCurrentProgress(session);
  const page = renderBuiltPage(session);
  if (!options.save) return void printData(page);
  const { workspace } = session;
  printText(`${builtWords.saved(join(workspace.dir, saveBuiltPage(workspace, page)))}\n`);
}
