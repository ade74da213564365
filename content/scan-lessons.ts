import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { AuthorError } from '../exercises/index.ts';
import { originalLanguage } from '../text/index.ts';
import { components, getComponentIndex } from './components.ts';
import type { LessonHead } from './lesson.ts';
import type { FrontMatter } from './markdown/front-matter.ts';

/** Returns a lesson's front matter, given the start of its text and its path. */
export type GetFrontMatter = (text: string, file: string) => FrontMatter;

/**
 * Reads the metadata of all English lessons in course order. Throws AuthorError for a misnamed or
 * duplicate directory.
 */
export function scanLessons(root: string, getFrontMatter: GetFrontMatter): LessonHead[] {
  const dir = join(root, 'lessons');
  const heads = listSubdirectories(dir).flatMap((component) =>
    scanComponent(dir, component, getFrontMatter),
  );
  checkUniqueIds(heads);
  return heads.sort(compareCourseOrder);
}

function scanComponent(
  dir: string,
  component: string,
  getFrontMatter: GetFrontMatter,
): LessonHead[] {
  const path = join(dir, component);
  if (getComponentIndex(component) < 0)
    throw new AuthorError(
      path,
      '',
      'is not a known component',
      `use one of ${components.map(({ id }) => id).join(', ')}`,
    );
  return listSubdirectories(path).map((folder) =>
    readHead(path, component, folder, getFrontMatter),
  );
}

function readHead(
  dir: string,
  component: string,
  folder: string,
  getFrontMatter: GetFrontMatter,
): LessonHead {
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
  return {
    ...getFrontMatter(readThroughFrontMatter(file), file),
    id: `${component}/${name}`,
    component,
    number: Number(number),
    language: originalLanguage,
    file,
  };
}

/** Every command reads all lessons, and decoding their bodies would be most of that work. */
function readThroughFrontMatter(file: string): string {
  const bytes = readFileSync(file);
  const delimiter = '\n---\n';
  const index = bytes.indexOf(delimiter);
  return bytes.toString('utf8', 0, index < 0 ? bytes.length : index + delimiter.length);
}

function checkUniqueIds(heads: readonly LessonHead[]): void {
  const seen = new Map<string, LessonHead>();
  for (const head of heads) {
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
}

function compareCourseOrder(a: LessonHead, b: LessonHead): number {
  return getComponentIndex(a.component) - getComponentIndex(b.component) || a.number - b.number;
}

function listSubdirectories(dir: string): string[] {
  if (!existsSync(dir)) return [];
  return readdirSync(dir, { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && !entry.name.startsWith('.'))
    .map((entry) => entry.name)
    .sort();
}
