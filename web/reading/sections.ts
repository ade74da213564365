import { moreHeading, referenceBlocks } from '../../bin/index.ts';
import type { Block, GlossaryEntry } from '../../content/index.ts';
import {
  type Lesson,
  lessonBlocks,
  moreTitle,
  phrase,
  type Question,
} from '../../content/index.ts';
import { line, plainText } from '../../text/index.ts';
import type { Course } from './course.ts';

export type Part = Block | { readonly kind: 'questions'; readonly questions: readonly Question[] };

/** A heading and what follows it, up to the next heading of any level. */
export interface Section {
  /** Absent for the text before the first heading. */
  readonly heading?: Extract<Block, { kind: 'heading' }>;
  readonly title: string;
  /** Unique in the lesson. */
  readonly anchor: string;
  readonly parts: Part[];
}

/** A lesson's own text, and More, which begins with its heading and ends with the sources. */
export function cutLesson(lesson: Lesson, course: Course): { body: Section[]; more: Section[] } {
  const sections = listSections(lesson);
  const at = sections.findIndex(({ heading }) => heading && isMore(heading));
  const original = lesson.wording && course.original?.lessons.find(({ id }) => id === lesson.id);
  const shown = original ? translateSections(sections, lesson, listSections(original)) : sections;
  return { body: shown.slice(0, at), more: shown.slice(at) };
}

function listSections(lesson: Lesson): Section[] {
  const parts = lesson.blocks.flatMap((block): Part[] =>
    block.type === 'quiz'
      ? [{ kind: 'questions', questions: block.questions }]
      : lessonBlocks(block),
  );
  return cutAtHeadings([
    ...parts,
    ...(parts.some(isMore) ? [] : [moreHeading]),
    ...referenceBlocks(lesson),
  ]);
}

/** Shows keyword headings in the lesson's language. With the original's anchors, a link keeps its place in each language. */
function translateSections(
  sections: readonly Section[],
  { wording }: Lesson,
  originals: readonly Section[],
): Section[] {
  const anchored = originals.length === sections.length ? originals : sections;
  return sections.map((section, index) => {
    const title = phrase(section.title, wording);
    const heading =
      title === section.title ? section.heading : { ...section.heading!, text: line(title) };
    return { ...section, title, heading, anchor: anchored[index]!.anchor };
  });
}

function isMore(part: Part): boolean {
  return part.kind === 'heading' && part.level === 2 && plainText(part.text) === moreTitle;
}

function cutAtHeadings(parts: readonly Part[]): Section[] {
  const sections: Section[] = [{ title: '', anchor: 'main', parts: [] }];
  for (const part of parts) {
    if (part.kind !== 'heading') {
      sections.at(-1)!.parts.push(part);
      continue;
    }
    const title = plainText(part.text);
    let anchor = anchorOf(title);
    for (let n = 2; sections.some((other) => other.anchor === anchor); n++)
      anchor = `${anchorOf(title)}-${n}`;
    sections.push({ heading: part, title, anchor, parts: [] });
  }
  return sections;
}

/** Letters and digits of any language, joined by `-`. The page's own ids have a `_`, so no heading can take them. */
export function anchorOf(title: string): string {
  return (title.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? ['section']).join('-');
}

/** It is the same in each language. */
export function termAnchor({ term, original = term }: GlossaryEntry): string {
  return anchorOf(original);
}
