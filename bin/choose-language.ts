import type { Wording } from '../content/index.ts';
import { importWording, readMessages } from '../content/index.ts';
import { listLanguages, type TextFile } from '../exercises/index.ts';
import { courseRoot } from '../grader/index.ts';
import { peekProgress, tryFindWorkspace } from '../learner/index.ts';
import { UsageError } from '../platform/index.ts';
import { originalLanguage, pickLanguage } from '../text/index.ts';
import { getMessages, setMessages } from '../text/messages.ts';
import { findCharsetLimitation, listLocaleTags } from './locale.ts';

/**
 * The language for human-readable text, and which source selected it. Machine-readable output never
 * depends on it.
 */
export interface LanguageChoice {
  readonly language: string;
  readonly source: 'variable' | 'setting' | 'locale';
  /** Why English is used even though another language was requested. */
  readonly fallbackReason?: string;
}

/**
 * Picks the language from COURSE_LANGUAGE, then the workspace's setting, then the locale. Throws
 * UsageError if COURSE_LANGUAGE is unknown.
 */
export function chooseLanguage(
  setting: string | undefined,
  env: NodeJS.ProcessEnv = process.env,
): LanguageChoice {
  const requested = findRequestedLanguage(setting, env);
  const fallbackReason =
    requested.language === originalLanguage ? undefined : findCharsetLimitation(env);
  return fallbackReason ? { ...requested, language: originalLanguage, fallbackReason } : requested;
}

function findRequestedLanguage(
  setting: string | undefined,
  env: NodeJS.ProcessEnv,
): LanguageChoice {
  if (env.COURSE_LANGUAGE)
    return { language: findLanguage(env.COURSE_LANGUAGE, 'COURSE_LANGUAGE'), source: 'variable' };
  const languages = listLanguages(courseRoot);
  if (setting && languages.includes(setting)) return { language: setting, source: 'setting' };
  const language = pickLanguage(listLocaleTags(env), languages) ?? originalLanguage;
  return { language, source: 'locale' };
}

/**
 * Matches a user-supplied tag to an available language, or throws UsageError. `variable` names the
 * environment variable it came from, if any.
 */
export function findLanguage(tag: string, variable?: string): string {
  const languages = listLanguages(courseRoot);
  const language = pickLanguage([tag], languages);
  if (language) return language;
  throw new UsageError(
    `The course isn't available in "${tag}"${variable ? ` (set by ${variable})` : ''}.`,
    `Choose one of ${languages.join(', ')}, or ${variable ? 'unset the variable' : 'use auto'}.`,
  );
}

/**
 * Reads the current workspace's language setting. Ignores a missing or broken workspace, because
 * lessons can be read without one and commands that need one report the problem themselves.
 */
export function readLanguageSetting(flag?: string): string | undefined {
  try {
    const workspace = tryFindWorkspace({ from: process.cwd(), flag, toRead: true });
    return workspace ? peekProgress(workspace)?.language : undefined;
  } catch {
    return undefined;
  }
}

/**
 * Returns the language to use in the current workspace. Throws UsageError if COURSE_LANGUAGE is
 * unknown.
 */
export function getCurrentLanguage(flag?: string): string {
  return chooseLanguage(readLanguageSetting(flag)).language;
}

/**
 * Translates this process's messages from now on, and returns the language. Don't call it before
 * printing machine-readable output.
 */
export function activateLanguage(language: string): string {
  if (language !== getActiveLanguage()) setMessages(readMessages(courseRoot, language));
  return language;
}

/** Returns the language of this command's output. program.ts activates it before the command runs. */
export function getActiveLanguage(): string {
  return getMessages()?.language ?? originalLanguage;
}

/**
 * Loads the translated labels for a text. Returns undefined for the original language, which
 * avoids loading the YAML parser.
 */
export async function loadWording({ language, isStale }: TextFile): Promise<Wording | undefined> {
  if (language === originalLanguage) return undefined;
  return { ...(await importWording()).readWording(courseRoot, language), isStale };
}
