import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readGoals } from '../../../cluster/index.ts';
import type { Glossary, Lesson, readLesson, Wording } from '../../../content/index.ts';
import { findLesson, importGlossary, importLessons } from '../../../content/index.ts';
import {
  type Exercise,
  publicFiles,
  readGuide,
  readHints,
  readTextFile,
} from '../../../exercises/index.ts';
import { courseRoot, getSimulationTitle, kitTypes } from '../../../grader/index.ts';
import type { CourseOutline } from '../../../learner/index.ts';
import { itemsOf } from '../../../learner/index.ts';
import {
  type ExerciseText,
  type LearnerContext,
  listKitImports,
  listSearchDocuments,
  memoizeLast,
  readKitTypes,
} from '../../../presenter/index.ts';
import type { ContentPort } from '../../tui/ports.ts';

/** The terminal UI's interface to the course content, plus a way to preload the lesson parser. */
export interface PreparedContentPort extends ContentPort {
  /** Loads the lesson parser. Until it's loaded, `lesson()` returns a promise. */
  prepare(): Promise<void>;
}

/**
 * Provides lessons and exercises to the terminal UI. Each lesson is read when it's first opened.
 */
export function createContentPort(
  context: Pick<LearnerContext, 'course' | 'exercise'>,
): PreparedContentPort {
  const cacheFor = memoizeLast((course: CourseOutline) => new LessonCache(course));
  const cache = () => cacheFor(context.course);
  const texts = memoizeLast(listSearchDocuments);
  const kit = memoizeLast(readKitTypes);
  return {
    prepare: () => cache().prepare(),
    outline: () => context.course.outline,
    goals: () => readGoals(courseRoot, context.course.wording?.language),
    lesson: (id) => cache().open(id),
    exercise: (id) => readExerciseText(context.exercise(id), context.course.wording),
    texts: () => texts(context.course.outline, cache().glossary, context.course.wording?.language),
    kitTypes: () => kit(kitTypes),
    kitImports: (id) =>
      listKitImports(readFileSync(join(context.exercise(id).dir, publicFiles.stub), 'utf8')),
    definition: (term) => cache().glossary?.find(term)?.definition,
  };
}

/**
 * Reads an exercise's brief, hints and guide. `wording` describes the selected translation, and is
 * attached only to the texts that exist in that language.
 */
function readExerciseText(exercise: Exercise, wording: Wording | undefined): ExerciseText {
  const language = wording?.language;
  const brief = readTextFile(exercise, 'brief', language).text;
  const guide = readGuide(exercise, language);
  const text = { brief, hints: readHints(exercise, language), guide };
  if (!wording) return text;
  const wordingOf = (kind: 'brief' | 'hints' | 'guide') => {
    const file = readTextFile(exercise, kind, language);
    return file.language === language ? { ...wording, isStale: file.isStale } : undefined;
  };
  return {
    ...text,
    originalBrief: readTextFile(exercise, 'brief').text,
    wordings: {
      brief: wordingOf('brief'),
      hints: wordingOf('hints'),
      guide: guide && wordingOf('guide'),
    },
  };
}

/**
 * Loads the lessons and the glossary lazily. They contain YAML, and the YAML parser is larger than
 * all our screens together.
 */
class LessonCache {
  private readonly lessons = new Map<string, Lesson>();
  /** By language, since a lesson without a translation is in English. */
  private readonly goals = new Map<string | undefined, ReturnType<typeof readGoals>>();
  private readLesson: typeof readLesson | undefined;
  glossary: Glossary | undefined;

  constructor(private readonly course: CourseOutline) {}

  async prepare(): Promise<void> {
    if (this.readLesson) return;
    const [{ readLesson }, { readGlossary }] = await Promise.all([
      importLessons(),
      importGlossary(),
    ]);
    this.glossary = readGlossary(courseRoot, this.course.wording?.language);
    this.readLesson = readLesson;
  }

  /** Returns a promise until `prepare` has finished. Throws for an unknown lesson. */
  open(id: string): Lesson | Promise<Lesson> {
    if (!this.readLesson) return this.prepare().then(() => this.open(id));
    const cached = this.lessons.get(id);
    if (cached) return cached;
    const lessonHeaders = itemsOf(this.course.outline).flatMap((item) =>
      item.kind === 'lesson' ? [item.lesson] : [],
    );
    const header = findLesson(lessonHeaders, id);
    const goals = this.goals.getOrInsertComputed(header.wording?.language, (language) =>
      readGoals(courseRoot, language),
    );
    const lesson = withSimulationTitles(this.readLesson(header, this.glossary!, goals));
    this.lessons.set(id, lesson);
    return lesson;
  }
}

/** Replaces the titles of the lesson's simulation blocks with the simulations' own titles. */
function withSimulationTitles(lesson: Lesson): Lesson {
  const blocks = lesson.blocks.map((block) => {
    const title = block.type === 'simulation' ? getSimulationTitle(block.name) : undefined;
    return title === undefined ? block : { ...block, title };
  });
  return { ...lesson, blocks };
}
