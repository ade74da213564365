import {
  importLessonHeads,
  importWording,
  readIndexedHeads,
  readMessages,
  type Wording,
} from '../../content/index.ts';
import { type Exercise, readCatalog, readTextFile } from '../../exercises/index.ts';
import { originalLanguage } from '../../text/index.ts';
import { getMessages, t, withMessages } from '../../text/messages.ts';
import { buildOutline } from './build-outline.ts';
import type { Outline } from './outline.ts';

/** The course's exercise catalog, and its lessons and exercises in teaching order. */
export interface CourseOutline {
  /** Always in English. The outline has the translated titles. */
  readonly catalog: readonly Exercise[];
  readonly outline: Outline;
  /** The wording of the requested language. Undefined for English. */
  readonly wording?: Wording | undefined;
}

/** Reads the outline of the course in `root`. Throws AuthorError. */
export async function readCourseOutline(
  root: string,
  language: string = originalLanguage,
): Promise<CourseOutline> {
  const catalog = readCatalog(root);
  const indexed = language === originalLanguage ? readIndexedHeads(root) : null;
  const heads = indexed ?? (await importLessonHeads()).readLessonHeads(root, language);
  if (language === originalLanguage) return { catalog, outline: buildOutline(heads, catalog) };
  const wording = (await importWording()).readWording(root, language);
  const active = getMessages();
  const messages = active?.language === language ? active : readMessages(root, language);
  return withMessages(messages, () => {
    const outline = buildOutline(
      heads,
      catalog.map((exercise) => translateTitle(exercise, wording)),
    );
    const components = outline.components.map((component) => ({
      ...component,
      title: t(component.title),
    }));
    return { catalog, outline: { ...outline, components }, wording };
  });
}

/** Takes an exercise's title from its translated brief. */
function translateTitle(exercise: Exercise, wording: Wording): Exercise {
  const brief = readTextFile(exercise, 'brief', wording.language);
  const heading = brief.language === wording.language ? /^# (.+)/.exec(brief.text) : null;
  return {
    ...exercise,
    title: heading?.[1]?.replaceAll('`', '') ?? exercise.title,
  };
}
