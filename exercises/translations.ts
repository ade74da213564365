import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { originalLanguage } from '../text/index.ts';
import { type Exercise, publicFiles } from './catalog.ts';

/** The Markdown of a text such as a brief, without the comment that starts a translated file. */
export interface TextFile {
  readonly text: string;
  /** The requested language, or English if there is no such translation. */
  readonly language: string;
  readonly path: string;
}

/**
 * Returns the course's language tags, English first. Each `lessons/wording.<tag>.yaml` adds a
 * language.
 */
export function listLanguages(root: string): string[] {
  const tags = readdirSync(join(root, 'lessons')).flatMap(
    (name) => /^wording\.(.+)\.yaml$/.exec(name)?.[1] ?? [],
  );
  return [...new Set([originalLanguage, ...tags.sort()])];
}

/** Reads a translated file such as `brief.<language>.md`, falling back to the original. */
export function readTextFile(
  { dir }: Pick<Exercise, 'dir'>,
  kind: 'brief' | 'hints' | 'guide',
  language?: string,
): TextFile {
  return readTranslation(join(dir, publicFiles[kind]), language);
}

/** Reads the translation of the Markdown file at `original`, or that file if there is none. */
export function readTranslation(original: string, language: string = originalLanguage): TextFile {
  const path = original.replace(/md$/, `${language}.md`);
  if (language === originalLanguage || !existsSync(path))
    return { text: readFileSync(original, 'utf8'), language: originalLanguage, path: original };
  return { text: readFileSync(path, 'utf8').replace(/^<!--.*-->\s*/, ''), language, path };
}
