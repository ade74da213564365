import type { SearchDocument } from '../../../bin/index.ts';
import type { Lesson } from '../../../content/index.ts';
import { readTextFile } from '../../../exercises/index.ts';
import { itemsOf } from '../../../learner/index.ts';
import { plainText } from '../../../text/index.ts';
import { exerciseAddress, glossaryAddress, lessonAddress } from '../../frame/addresses.ts';
import type { Course } from '../course.ts';
import { cutLesson, type Part, termAnchor } from '../sections.ts';
import { termTitle } from '../typeset-line.ts';

/** A text that the search can find, and where it is on the site. */
export interface Passage extends SearchDocument {
  readonly address: string;
  readonly language: string;
  /** The title of the lesson, if this is one of its sections. */
  readonly within?: string;
}

/** What the terminal searches, but a lesson is cut into its sections. */
export function listPassages(course: Course): Passage[] {
  const { language } = course.words;
  const terms = course.glossary.entries.map(
    (entry): Passage => ({
      kind: 'term',
      id: entry.term,
      names: entry.also,
      title: termTitle(entry, course),
      text: entry.definition,
      language,
      address: `${glossaryAddress}#${termAnchor(entry)}`,
    }),
  );
  const items = itemsOf(course.outline).flatMap((item): Passage[] => {
    if (item.kind === 'lesson')
      return cutPassages(course.lessons.find(({ id }) => id === item.id)!, course);
    const { id, title } = item.exercise;
    const { text, language: own } = readTextFile(item.exercise, 'brief', language);
    return [{ kind: 'exercise', id, title, text, language: own, address: exerciseAddress(id) }];
  });
  return [...terms, ...items];
}

function cutPassages(lesson: Lesson, course: Course): Passage[] {
  const { body, more } = cutLesson(lesson, course);
  const { language } = lesson;
  const address = lessonAddress(lesson.id);
  const passages = [...body, ...more].map(({ heading, title, anchor, parts }): Passage => {
    const text = [...(heading ? [] : [lesson.summary]), ...parts.flatMap(textsOf)].join('\n\n');
    return heading
      ? {
          kind: 'lesson',
          id: '',
          title,
          text,
          language,
          address: `${address}#${anchor}`,
          within: lesson.title,
        }
      : { kind: 'lesson', id: lesson.id, title: lesson.title, text, language, address };
  });
  return passages.filter(({ text }) => text !== '');
}

/** A quiz is left out, because it would give its answers away. */
function textsOf(part: Part): string[] {
  switch (part.kind) {
    case 'heading':
    case 'paragraph':
      return [plainText(part.text)];
    case 'list':
      return part.items.flatMap(({ blocks }) => blocks.flatMap(textsOf));
    case 'table':
      return [part.header, ...part.rows].map((cells) => cells.map(plainText).join(' · '));
    case 'code':
      return [part.text];
    case 'diagram':
      return [part.alt];
    case 'callout':
    case 'quote':
      return part.blocks.flatMap(textsOf);
    case 'try':
      return part.steps.map(({ command, shows }) => [command, ...shows].join('\n'));
    case 'simulation':
    case 'questions':
    case 'quiz':
    case 'rule':
      return [];
  }
}
