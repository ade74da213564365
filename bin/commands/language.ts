import { readWording } from '../../content/index.ts';
import { listLanguages } from '../../exercises/index.ts';
import { courseRoot } from '../../grader/index.ts';
import { setLanguage } from '../../learner/index.ts';
import {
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
  const available = listLanguages(courseRoot).map(formatLanguage).join(', ');
  printText(
    `${describeChoice(choice)}\nAvailable languages: ${available}. To switch: npx course language TAG (or auto)\n`,
  );
}

const reasons: Readonly<Record<LanguageChoice['source'], string>> = {
  variable: 'COURSE_LANGUAGE is set, which overrides the workspace setting',
  setting: "that's your workspace setting",
  locale: 'it follows your locale',
};

function describeChoice({ language, source, fallbackReason }: LanguageChoice): string {
  const summary = `The course is shown in ${formatLanguage(language)}, because ${fallbackReason ?? reasons[source]}.`;
  return fallbackReason
    ? `${summary}\nIf your terminal can display non-Latin characters, set COURSE_ASCII=0.`
    : summary;
}

function formatLanguage(tag: string): string {
  return findCharsetLimitation(process.env) ? tag : `${readWording(courseRoot, tag).name} (${tag})`;
}
