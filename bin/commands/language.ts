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

/** Tells the language of the texts. With a tag it stores that in the workspace first; `auto` follows the locale again. Throws UsageError. */
export async function language(
  tag: string | undefined,
  { workspace }: { readonly workspace?: string },
): Promise<void> {
  if (tag !== undefined) {
    const setting = tag === 'auto' ? undefined : findLanguage(tag);
    (await openSession(workspace)).progress.update((before) => setLanguage(before, setting));
  }
  const choice = chooseLanguage(readLanguageSetting(workspace));
  const all = listLanguages(courseRoot).map(nameLanguage).join(', ');
  printText(
    `${tellChoice(choice)}\nAvailable languages: ${all}. To switch: npx course language TAG (or auto)\n`,
  );
}

const reasons: Readonly<Record<LanguageChoice['source'], string>> = {
  variable: 'COURSE_LANGUAGE is set, which overrides the workspace setting',
  setting: "that's your workspace setting",
  locale: 'it follows your locale',
};

function tellChoice({ language, source, fallbackReason }: LanguageChoice): string {
  const stands = `The course is shown in ${nameLanguage(language)}, because ${fallbackReason ?? reasons[source]}.`;
  return fallbackReason
    ? `${stands}\nIf your terminal can display non-Latin characters, set COURSE_ASCII=0.`
    : stands;
}

function nameLanguage(tag: string): string {
  return findCharsetLimitation(process.env) ? tag : `${readWording(courseRoot, tag).name} (${tag})`;
}
