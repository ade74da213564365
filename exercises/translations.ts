import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { originalLanguage } from '../text/index.ts';
import { type Exercise, publicFiles } from './catalog.ts';

/** A brief, hints or a guide as Markdown, without the stamp of a translation. */
export interface TextFile {
  readonly text: string;
  /** The one asked for, or English where that is missing. */
  readonly language: string;
  readonly path: string;
}

/** The tags of the course's languages, English first. A file `lessons/wording.<tag>.yaml` makes one exist. */
export function listLanguages(root: string): string[] {
  const tags = readdirSync(join(root, 'lessons')).flatMap(
    (name) => /^wording\.(.+)\.yaml$/.exec(name)?.[1] ?? [],
  );
  return [...new Set([originalLanguage, ...tags.sort()])];
}

/** Reads `brief.<language>.md` and the like, else the original. */
export function readTextFile(
  { dir }: Pick<Exercise, 'dir'>,
  kind: 'brief' | 'hints' | 'guide',
  language: string = originalLanguage,
): TextFile {
  const original = join(dir, publicFiles[kind]);
  const path = original.replace(/md$/, `${language}.md`);
  if (language === originalLanguage || !existsSync(path))
    return { text: readFileSync(original, 'utf8'), language: originalLanguage, path: original };
  return { text: readFileSync(path, 'utf8').replace(/^<!--.*-->\s*/, ''), language, path };
}
