import { findMissingMessages } from '../../content/index.ts';
import { listLanguages } from '../../exercises/index.ts';
import { courseRoot } from '../../grader/index.ts';
import { UsageError } from '../../platform/index.ts';
import { t } from '../../text/messages.ts';
import { printJson } from '../terminal.ts';
import { requireClone } from './require-clone.ts';

/** Prints the messages that a language lacks, as a message file with English values. */
export function authorMessages(language: string): void {
  requireClone();
  const languages = listLanguages(courseRoot);
  if (!languages.includes(language))
    throw new UsageError(
      `"${language}" isn't one of the course's languages.`,
      `Choose one of ${languages.join(', ')}, or create lessons/wording.${language}.yaml first.`,
    );
  printJson(Object.fromEntries(findMissingMessages(courseRoot, language).map((id) => [id, t(id)])));
}
