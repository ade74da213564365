import {
  type Block,
  formatHeading,
  type GlossaryEntry,
  type Lesson,
  lessonBlocks,
  moreTitle,
  type Question,
  type TryStep,
} from '../../content/index.ts';
import { moreHeading, referenceBlocks } from '../../presenter/index.ts';
import { line, plainText } from '../../text/index.ts';
import type { Course } from './course.ts';

export type SectionPart =
  | Block
  // A transcript whose output answers a question, so the reader should guess before seeing it.
  | { readonly kind: 'prediction'; readonly steps: readonly TryStep[] }
  | { readonly kind: 'questions'; readonly questions: readonly Question[] };

/** A heading and its content, up to the next heading of any level. */
export interface Section {
  /** Absent for the text before the first heading. */
  readonly heading?: Extract<Block, { kind: 'heading' }>;
  readonly title: string;
  /** Unique within the lesson. */
  readonly anchor: string;
  readonly parts: SectionPart[];
}

/**
 * Splits a lesson into its main text and its "More" sections, which start with that heading and end
 * with the sources.
 */
export function splitLesson(lesson: Lesson, course: Course): { body: Section[]; more: Section[] } {
  const sections = listSections(lesson);
  const moreIndex = sections.findIndex(({ heading }) => heading && isMore(heading));
  const original = lesson.wording && course.original?.lessons.find(({ id }) => id === lesson.id);
  const shown = original ? translateSections(sections, listSections(original)) : sections;
  return { body: shown.slice(0, moreIndex), more: shown.slice(moreIndex) };
}

function listSections(lesson: Lesson): Section[] {
  const parts = lesson.blocks.flatMap((block): SectionPart[] =>
    block.type === 'quiz'
      ? [{ kind: 'questions', questions: block.questions }]
      : lessonBlocks(block),
  );
  return splitAtHeadings([
    ...markPredictions(parts),
    ...(parts.some(isMore) ? [] : [moreHeading]),
    ...referenceBlocks(lesson),
  ]);
}

/** Turns each transcript that answers a question into a prediction. */
export function markPredictions(parts: readonly SectionPart[]): SectionPart[] {
  return parts.map((part, index) =>
    part.kind === 'try' && hasOutput(part.steps) && followsQuestion(parts, index)
      ? { kind: 'prediction', steps: part.steps }
      : part,
  );
}

/** A transcript without output only sets things up, and leaves its question to the next one. */
function followsQuestion(parts: readonly SectionPart[], index: number): boolean {
  const earlier = parts[index - 2];
  const intro = parts[index - 1];
  if (intro?.kind !== 'paragraph') return false;
  if (intro.text.some(({ text, as }) => !as?.includes('code') && /[?？]/.test(text))) return true;
  return earlier?.kind === 'try' && !hasOutput(earlier.steps) && followsQuestion(parts, index - 2);
}

function hasOutput(steps: readonly TryStep[]): boolean {
  return steps.some(({ shows }) => shows.length > 0);
}

/**
 * Translates the keyword headings, and reuses the original's anchors so that links work in every
 * language.
 */
function translateSections(sections: readonly Section[], originals: readonly Section[]): Section[] {
  const anchored = originals.length === sections.length ? originals : sections;
  return sections.map((section, index) => {
    const title = formatHeading(section.title);
    const heading =
      title === section.title ? section.heading : { ...section.heading!, text: line(title) };
    return { ...section, title, heading, anchor: anchored[index]!.anchor };
  });
}

function isMore(part: SectionPart): boolean {
  return part.kind === 'heading' && part.level === 2 && plainText(part.text) === moreTitle;
}

function splitAtHeadings(parts: readonly SectionPart[]): Section[] {
  const sections: Section[] = [{ title: '', anchor: 'main', parts: [] }];
  for (const part of parts) {
    if (part.kind !== 'heading') {
      sections.at(-1)!.parts.push(part);
      continue;
    }
    const title = plainText(part.text);
    let anchor = toAnchor(title);
    for (let n = 2; sections.some((other) => other.anchor === anchor); n++)
      anchor = `${toAnchor(title)}-${n}`;
    sections.push({ heading: part, title, anchor, parts: [] });
  }
  return sections;
}

/**
 * Builds an anchor from a title's letters and digits, in any script, joined by `-`. The page's own
 * ids contain `_`, so they can't collide with it.
 */
export function toAnchor(title: string): string {
  return (title.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? ['section']).join('-');
}

/** Returns a glossary term's anchor, which is the same in every language. */
export function termAnchor({ term, original = term }: GlossaryEntry): string {
  return toAnchor(original);
}
