import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { getIndexPath, hashFrontMatter } from './lesson-index.ts';
import { readFrontMatter } from './markdown/front-matter.ts';

/** Writes the index of all English lessons to dist/. Throws AuthorError if a lesson is invalid. */
export function buildLessonIndex(root: string): void {
  const dir = join(root, 'lessons');
  const files = readdirSync(dir, { recursive: true, encoding: 'utf8' })
    .filter((file) => /^[^/\\]+[/\\][^/\\]+[/\\]en\.md$/.test(file))
    .sort();
  const entries = files.map((file) => {
    const lesson = readFileSync(join(dir, file), 'utf8');
    return [hashFrontMatter(lesson), readFrontMatter(lesson, join(dir, file)).frontMatter];
  });
  writeFileSync(getIndexPath(root), JSON.stringify(Object.fromEntries(entries)));
}
