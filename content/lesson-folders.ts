import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { AuthorError } from '../exercises/index.ts';
import { originalLanguage } from '../text/index.ts';
import { componentPlace, components } from './components.ts';
import type { LessonHead } from './lesson.ts';
import type { FrontMatter } from './markdown/front-matter.ts';

/** What the front matter of a lesson says, by its text and its path. */
export type FactsOf = (text: string, file: string) => FrontMatter;

/** The heads of all originals in course order, their facts from `factsOf`. Throws AuthorError for a folder out of order. */
export function headsIn(root: string, factsOf: FactsOf): LessonHead[] {
  const dir = join(root, 'lessons');
  const heads = folders(dir).flatMap((component) => componentHeads(dir, component, factsOf));
  checkIds(heads);
  return heads.sort(byPlace);
}

function componentHeads(dir: string, component: string, factsOf: FactsOf): LessonHead[] {
  const path = join(dir, component);
  if (componentPlace(component) < 0)
    throw new AuthorError(
      path,
      '',
      'is not a known component',
      `use one of ${components.map(({ id }) => id).join(', ')}`,
    );
  return folders(path).map((folder) => readHead(path, component, folder, factsOf));
}

function readHead(dir: string, component: string, folder: string, factsOf: FactsOf): LessonHead {
  const [, number, name] = /^(\d\d)-([a-z0-9]+(?:-[a-z0-9]+)*)$/.exec(folder) ?? [];
  if (!number)
    throw new AuthorError(
      join(dir, folder),
      '',
      'is not a valid name for a lesson folder',
      'name it NN-name, for example 01-revisions',
    );
  const file = join(dir, folder, `${originalLanguage}.md`);
  if (!existsSync(file))
    throw new AuthorError(
      file,
      '',
      'is missing',
      'write the lesson there; every lesson needs an English version',
    );
  const text = readFileSync(file, 'utf8');
  return {
    ...factsOf(text, file),
    id: `${component}/${name}`,
    component,
    number: Number(number),
    language: originalLanguage,
    file,
  };
}

function checkIds(heads: readonly LessonHead[]): void {
  const seen = new Map<string, LessonHead>();
  for (const head of heads)
    for (const key of [head.id, `${head.component} ${head.number}`]) {
      const other = seen.get(key);
      if (other)
        throw new AuthorError(
          head.file,
          '',
          `has the same ${key === head.id ? 'name' : 'number'} as ${other.file}`,
          'rename one of the two folders',
        );
      seen.set(key, head);
    }
}

function byPlace(a: LessonHead, b: LessonHead): number {
  return componentPlace(a.component) - componentPlace(b.component) || a.number - b.number;
}

function folders(dir: string): string[] {
  if (!existsSync(dir)) return [];
  return readdirSync(dir, { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && !entry.name.startsWith('.'))
    .map((entry) => entry.name)
    .sort();
}
