import { readWording } from '../../content/index.ts';
import { listLanguages } from '../../exercises/index.ts';
import { courseRoot } from '../../grader/index.ts';
import { setLanguage } from '../../learner/index.ts';
import { joinItems, msg, t } from '../../text/messages.ts';
import {
  activateLanguage,
  chooseLanguage,
  findLanguage,
  type LanguageChoice,
  readLanguageSetting,
} from '../choose-language.ts';
import { findCharsetLimitation } from '../locale.ts';
import { openSession } from '../session.ts';
import { printText } from '../terminal.ts';

/**
 * Prints the current language. Given a tag, saves it in the workspace first, and `auto` goes back
 * to following the locale. Throws UsageError.
 */
export async function language(
  tag: string | undefined,
  { workspace }: { readonly workspace?: string },
): Promise<void> {
  if (tag !== undefined) {
    const setting = tag === 'auto' ? undefined : findLanguage(tag);
    (await openSession(workspace)).progress.update((before) => setLanguage(before, setting));
  }
  const choice = chooseLanguage(readLanguageSetting(workspace));
  activateLanguage(choice.language);
  const available = t(
    'Available languages: {languages}. To switch: npx course language TAG (or auto)',
    { languages: joinItems(listLanguages(courseRoot).map(formatLanguage)) },
  );
  printText(`${describeChoice(choice)}\n${available}\n`);
}

const explanations: Readonly<Record<LanguageChoice['source'], string>> = {
  variable: msg(
    'The course is shown in {language}, because COURSE_LANGUAGE is set, which overrides the workspace setting.',
  ),
  setting: msg("The course is shown in {language}, because that's your workspace setting."),
  locale: msg('The course is shown in {language}, because it follows your locale.'),
};

function describeChoice({ language, source, fallbackReason }: LanguageChoice): string {
  const name = formatLanguage(language);
  if (!fallbackReason) return t(explanations[source], { language: name });
  // The fallback is English, so this needs no translation.
  return `The course is shown in ${name}, because ${fallbackReason}.\nIf your terminal can display non-Latin characters, set COURSE_ASCII=0.`;
}

function formatLanguage(tag: string): string {
  return findCharsetLimitation(process.env) ? tag : `${readWording(courseRoot, tag).name} (${tag})`;
}
