import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';
import { readGlossary } from '../glossary.ts';
import type { Lesson } from '../lesson.ts';
import { readLessonHeads } from '../lesson-heads.ts';
import { readLesson } from '../lessons.ts';

/** Front matter with all the required fields. */
export const frontMatter =
  '---\ntitle: Revisions\nsummary: Every change has a number.\nminutes: 12\nsources: [the manual]\n---\n';

/**
 * Creates a temporary course directory with the given files (path to content) under lessons/. It's
 * removed when the test finishes.
 */
export function createLessonFolder(files: Readonly<Record<string, string>>): string {
  const root = mkdtempSync(join(tmpdir(), 'course-lessons-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const [file, text] of Object.entries(files)) {
    const path = join(root, 'lessons', file);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
  }
  return root;
}

/** Creates and parses the lesson `etcd/revisions` with the given body and glossary. */
export function createLesson(body: string, glossary = ''): Lesson {
  const root = createLessonFolder({
    'etcd/01-revisions/en.md': frontMatter + body,
    'glossary.en.yaml': glossary,
  });
  return readLesson(readLessonHeads(root)[0]!, readGlossary(root));
}
