import {
  importLessonHeads,
  importWording,
  phrase,
  readIndexedHeads,
  type Wording,
} from '../../content/index.ts';
import { type Exercise, readCatalog } from '../../exercises/index.ts';
import { originalLanguage } from '../../text/index.ts';
import { buildOutline, type Outline } from './outline.ts';

/** The course's exercise catalog, and its lessons and exercises in teaching order. */
export interface CourseOutline {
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
  const outline = buildOutline(heads, catalog);
  if (language === originalLanguage) return { catalog, outline };
  const wording = (await importWording()).readWording(root, language);
  const components = outline.components.map((component) => ({
    ...component,
    title: phrase(component.title, wording),
  }));
  return { catalog, outline: { ...outline, components }, wording };
}
