import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { FrontMatter } from './markdown/front-matter.ts';

/**
 * Every lesson's parsed front matter, keyed by a hash of its text. It's generated at build time,
 * because parsing forty YAML headers takes longer than the rest of a simple command. Front matter
 * that has changed since then just isn't found.
 */
export type LessonIndex = Readonly<Record<string, FrontMatter>>;

/** Reads the index of the course in `root`, or returns an empty one if none was built. */
export function readLessonIndex(root: string): LessonIndex {
  try {
    return JSON.parse(readFileSync(getIndexPath(root), 'utf8')) as LessonIndex;
  } catch {
    return {};
  }
}

/** Returns a lesson's front matter if it's in the index. */
export function lookUpFrontMatter(index: LessonIndex, lesson: string): FrontMatter | undefined {
  return index[hashFrontMatter(lesson)];
}

export function getIndexPath(root: string): string {
  return join(root, 'dist', 'lesson-index.json');
}

/**
 * Returns a lesson's key in the index. Only the front matter is hashed, because the rest is
 * irrelevant and much longer.
 */
export function hashFrontMatter(lesson: string): string {
  return createHash('sha256').update(extractFrontMatter(lesson)).digest('hex');
}

/** Returns the front matter's text, or the whole lesson if it has none. */
function extractFrontMatter(lesson: string): string {
  return /^---\r?\n(?:[\s\S]*?\n)?---[ \t]*(?:\r?\n|$)/.exec(lesson)?.[0] ?? lesson;
}
