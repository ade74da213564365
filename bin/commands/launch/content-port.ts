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
import { listKitImports } from '../../kit-types/kit-type.ts';
import { readKitTypes } from '../../kit-types/read-kit-types.ts';
import type { ContentPort, ExerciseText } from '../../tui/ports.ts';
import { rememberLast } from '../../tui/text/remember-last.ts';
import type { LearnerDesk } from './learner-desk.ts';
import { searchTexts } from './search-texts.ts';

/** A content port that can be told to get ready. */
export interface PreparedContentPort extends ContentPort {
  /** Loads what reads lessons; until then a lesson is a promise. */
  prepare(): Promise<void>;
}

/** Lessons and exercises for the screens; each lesson is read when it is first opened. */
export function contentPort(desk: Pick<LearnerDesk, 'course' | 'exercise'>): PreparedContentPort {
  const shelfFor = rememberLast((course: CourseOutline) => new Shelf(course));
  const shelf = () => shelfFor(desk.course);
  const texts = rememberLast(searchTexts);
  const kit = rememberLast(readKitTypes);
  return {
    prepare: () => shelf().prepare(),
    outline: () => desk.course.outline,
    goals: () => readGoals(courseRoot),
    lesson: (id) => shelf().open(id),
    exercise: (id) => readExerciseText(desk.exercise(id), desk.course.wording),
    texts: () => texts(desk.course.outline, shelf().glossary, desk.course.wording?.language),
    kitTypes: () => kit(kitTypes),
    kitImports: (id) =>
      listKitImports(readFileSync(join(desk.exercise(id).dir, publicFiles.stub), 'utf8')),
    definition: (term) => shelf().glossary?.find(term)?.definition,
  };
}

function readExerciseText(exercise: Exercise, wording: Wording | undefined): ExerciseText {
  const language = wording?.language;
  const brief = readTextFile(exercise, 'brief', language).text;
  const guide = readGuide(exercise, language);
  const text = { brief, hints: readHints(exercise, language), guide };
  if (!wording) return text;
  const wordingOf = (kind: 'brief' | 'hints' | 'guide') =>
    readTextFile(exercise, kind, language).language === language ? wording : undefined;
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

/** The lessons and the glossary. They are YAML in part, and its parser is larger than all of our own screens. */
class Shelf {
  private readonly read = new Map<string, Lesson>();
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

  /** A promise until the shelf is prepared. Throws when there is no such lesson. */
  open(id: string): Lesson | Promise<Lesson> {
    if (!this.readLesson) return this.prepare().then(() => this.open(id));
    const known = this.read.get(id);
    if (known) return known;
    const heads = itemsOf(this.course.outline).flatMap((item) =>
      item.kind === 'lesson' ? [item.lesson] : [],
    );
    const head = findLesson(heads, id);
    const lesson = titleSimulations(this.readLesson(head, this.glossary!, readGoals(courseRoot)));
    this.read.set(id, lesson);
    return lesson;
  }
}

/** Simulations go by the titles that they give themselves. */
function titleSimulations(lesson: Lesson): Lesson {
  const blocks = lesson.blocks.map((block) => {
    const title = block.type === 'simulation' ? getSimulationTitle(block.name) : undefined;
    return title === undefined ? block : { ...block, title };
  });
  return { ...lesson, blocks };
}
