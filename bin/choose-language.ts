import type { Wording } from '../content/index.ts';
import { importWording } from '../content/index.ts';
import { listLanguages } from '../exercises/index.ts';
import { courseRoot } from '../grader/index.ts';
import { peekProgress, tryFindWorkspace } from '../learner/index.ts';
import { UsageError } from '../platform/index.ts';
import { originalLanguage, pickLanguage } from '../text/index.ts';
import { findScriptTrouble, listLocaleTags } from './locale.ts';

/** The language of the texts for people, and where it comes from. What programs read never asks for it. */
export interface LanguageChoice {
  readonly language: string;
  readonly source: 'variable' | 'setting' | 'locale';
  /** Why it is English although another one is wanted. */
  readonly trouble?: string;
}

/** COURSE_LANGUAGE decides, then the workspace's setting, then the locale. Throws UsageError for an unknown COURSE_LANGUAGE. */
export function chooseLanguage(
  setting: string | undefined,
  env: NodeJS.ProcessEnv = process.env,
): LanguageChoice {
  const wanted = findWanted(setting, env);
  const trouble = wanted.language === originalLanguage ? undefined : findScriptTrouble(env);
  return trouble ? { ...wanted, language: originalLanguage, trouble } : wanted;
}

function findWanted(setting: string | undefined, env: NodeJS.ProcessEnv): LanguageChoice {
  if (env.COURSE_LANGUAGE)
    return { language: findLanguage(env.COURSE_LANGUAGE, 'COURSE_LANGUAGE'), source: 'variable' };
  const languages = listLanguages(courseRoot);
  if (setting && languages.includes(setting)) return { language: setting, source: 'setting' };
  const language = pickLanguage(listLocaleTags(env), languages) ?? originalLanguage;
  return { language, source: 'locale' };
}

/** The language that somebody has named, perhaps in a variable. Throws UsageError. */
export function findLanguage(tag: string, variable?: string): string {
  const languages = listLanguages(courseRoot);
  const found = pickLanguage([tag], languages);
  if (found) return found;
  throw new UsageError(
    `The course isn't available in "${tag}"${variable ? ` (set by ${variable})` : ''}.`,
    `Choose one of ${languages.join(', ')}, or ${variable ? 'unset the variable' : 'use auto'}.`,
  );
}

/** The setting of the workspace at hand. A text can be read without a usable workspace; whoever needs one tells what is wrong. */
export function readLanguageSetting(flag?: string): string | undefined {
  try {
    const workspace = tryFindWorkspace({ from: process.cwd(), flag });
    return workspace ? peekProgress(workspace)?.language : undefined;
  } catch (error) {
    if (error instanceof UsageError) return undefined;
    throw error;
  }
}

/** The language for a command in the workspace at hand. Throws UsageError for an unknown COURSE_LANGUAGE. */
export function languageHere(flag?: string): string {
  return chooseLanguage(readLanguageSetting(flag)).language;
}

/** The wording for a text of this language. An original has none, and so loads no YAML parser. */
export async function loadWording(language: string): Promise<Wording | undefined> {
  if (language === originalLanguage) return undefined;
  return (await importWording()).readWording(courseRoot, language);
}
