import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { CourseText, Lesson } from '../../content/index.ts';
import { lex } from '../../content/index.ts';
import { publicFiles } from '../../exercises/index.ts';
import type { OutlineItem } from './outline.ts';

/** Returns the Markdown that a learner reads along a path: its lessons and exercise briefs. */
export function listPathTexts(
  items: readonly OutlineItem[],
  lessons: readonly Lesson[],
): CourseText[] {
  return items.map((item) => {
    if (item.kind === 'exercise') {
      const file = join(item.exercise.dir, publicFiles.brief);
      return { file, tokens: lex(readFileSync(file, 'utf8')) };
    }
    const { file, blocks } = lessons.find(({ id }) => id === item.id)!;
    const tokens = blocks.flatMap((block) => (block.type === 'markdown' ? block.tokens : []));
    return { file, tokens };
  });
}
