import { readGoals } from '../../cluster/index.ts';
import type { Lesson } from '../../content/index.ts';
import { type Glossary, readGlossary, readLesson } from '../../content/index.ts';
import { courseRoot } from '../../grader/index.ts';
import { itemsOf, type Outline, readCourseOutline } from '../../learner/index.ts';
import { originalLanguage } from '../../text/index.ts';
import { withMessages } from '../../text/messages.ts';
import { SiteMessages } from '../frame/site-messages.ts';
import {
  type PreparedSimulation,
  prepareSimulations,
  translateSimulations,
} from '../simulation/build.ts';

/** The content that the site's pages are generated from, in one language. */
export interface Course {
  readonly outline: Outline;
  readonly lessons: readonly Lesson[];
  readonly glossary: Glossary;
  readonly words: SiteMessages;
  /** The simulations that the lessons embed, by id. */
  readonly simulations: ReadonlyMap<string, PreparedSimulation>;
  /** For a translation, the English course. */
  readonly original?: Course;
}

/** Reads the course in the given language. Throws AuthorError. */
export async function readCourse(language = originalLanguage, original?: Course): Promise<Course> {
  const { outline, catalog } = await readCourseOutline(courseRoot, language);
  const glossary = readGlossary(courseRoot, language);
  const words = new SiteMessages(courseRoot, language);
  const goals = readGoals(courseRoot, language);
  const lessons = itemsOf(outline).flatMap((item) =>
    item.kind === 'lesson'
      ? [withMessages(words.catalog, () => readLesson(item.lesson, glossary, goals))]
      : [],
  );
  const simulations = translateSimulations(
    original?.simulations ?? (await prepareSimulations(lessons, catalog)),
    words.catalog,
  );
  return { outline, lessons, glossary, words, simulations, original };
}
