// The first frame depends on whether a question is due. Parsing the lessons of every passed exercise
// to find out would take several times as long as the rest of `launch`.
import { readFileSync } from 'node:fs';
import type { LessonHead } from '../../../content/index.ts';
import { hashText, readBuilt } from '../../../grader/index.ts';
import { itemsOf, type Outline, type Progress } from '../../../learner/index.ts';
import {
  listRecapExercises,
  pickRecapQuestions,
  type RecapQuestion,
} from '../../../presenter/index.ts';

/** Each lesson's questions without their texts, by `hashLesson`. The build writes it. */
export type RecapIndex = Readonly<Record<string, readonly RecapQuestion[]>>;

export const recapIndexPath = 'dist/recap-index.json.gz';

export function hashLesson({ file }: LessonHead): string {
  return hashText(readFileSync(file));
}

/**
 * Returns the ids of the lessons that today's recap needs: those with a question that it will ask,
 * and any that were written or changed since the build.
 */
export function listRecapLessons(outline: Outline, progress: Progress, now: number): string[] {
  const exercises = listRecapExercises(outline, progress, now);
  if (exercises.length === 0) return [];
  const index = readBuilt<RecapIndex>(recapIndexPath);
  const ids = new Set(exercises.map(({ exercise }) => exercise.lesson));
  const lessons = itemsOf(outline).flatMap((item) =>
    item.kind === 'lesson' && ids.has(item.id)
      ? [{ id: item.id, questions: index?.[hashLesson(item.lesson)] }]
      : [],
  );
  // As in `listRecapQuestions`, the bugs come first.
  const indexed = lessons
    .flatMap(({ questions }) => questions ?? [])
    .sort((a, b) => Number(b.isBug) - Number(a.isBug));
  const picked = pickRecapQuestions(indexed, outline, progress, now);
  return lessons
    .filter(({ id, questions }) => !questions || picked.some(({ lesson }) => lesson === id))
    .map(({ id }) => id);
}
