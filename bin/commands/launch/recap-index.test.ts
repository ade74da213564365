import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { courseRoot } from '../../../grader/index.ts';
import { readCourseOutline } from '../../../learner/outline/course-outline.ts';
import { isExercise, itemsOf } from '../../../learner/outline/outline.ts';
import { recordGrading } from '../../../learner/progress/exercise-progress.ts';
import {
  markLessonRead,
  markVisited,
  noProgress,
  type Progress,
  reviewQuestion,
} from '../../../learner/progress/progress-state.ts';
import { markReviewShown } from '../../../learner/progress/reviews.ts';
import { seededRandom } from '../../../libraries/kit/random.ts';
import { listRecapQuestions, pickRecapQuestions } from '../../../presenter/index.ts';
import { getCourseLessons } from '../../../test/support/course-lessons.ts';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import { listRecapLessons } from './recap-index.ts';

const at = (day: number): number => new Date(2026, 4, day, 20).getTime();

function finish(progress: Progress, id: string, lesson: string, time: number): Progress {
  const grading = { exercise: id, status: 'passed', points: 1, maxPoints: 1 } as const;
  return recordGrading(markLessonRead(progress, lesson, time), grading, time);
}

it.each(['en', 'zh-CN'])('leads to the same questions as all lessons do, in %s', async (tag) => {
  const { outline } = await readCourseOutline(courseRoot, tag);
  const lessons = getCourseLessons(tag);
  const random = seededRandom(1);
  let progress = noProgress;
  let day = 1;
  const counts = new Set<number>();
  for (const { id, exercise } of itemsOf(outline).filter(isExercise)) {
    progress = markVisited(finish(progress, id, exercise.lesson, at(day)), at(day));
    day += [0, 1, 2, 9][random.intn(4)]!;
    const pick = (from: typeof lessons) =>
      pickRecapQuestions(listRecapQuestions(from, outline), outline, progress, at(day));
    const asked = pick(lessons);
    const ids = listRecapLessons(outline, progress, at(day));
    expect(new Set(ids)).toEqual(new Set(asked.map(({ lesson }) => lesson)));
    expect(pick(lessons.filter((lesson) => ids.includes(lesson.id)))).toEqual(asked);

    counts.add(asked.length);
    progress = markReviewShown(progress, asked, at(day));
    for (const { lesson, id, choices } of asked)
      progress = reviewQuestion(progress, lesson, id, random.intn(choices.length), at(day));
  }
  expect(counts).toEqual(new Set([0, 1, 2]));
});

it('includes a lesson that has changed since the build', async () => {
  const { outline } = await readCourseOutline(courseRoot);
  const [first, second] = ['etcd/mvcc-store', 'etcd/watch'].map(
    (id) =>
      itemsOf(outline)
        .filter(isExercise)
        .find((item) => item.id === id)!.exercise,
  );
  let progress = markVisited(noProgress, at(3));
  for (const { id, lesson } of [first!, second!]) progress = finish(progress, id, lesson, at(1));
  const [picked, ...others] = listRecapLessons(outline, progress, at(4));
  expect(others).toEqual([]);

  const otherId = picked === first!.lesson ? second!.lesson : first!.lesson;
  const other = itemsOf(outline).find((item) => item.kind === 'lesson' && item.id === otherId)!;
  const { lesson } = other as Extract<typeof other, { kind: 'lesson' }>;
  const file = join(createTempDir('lesson '), 'en.md');
  writeFileSync(file, `${readFileSync(lesson.file, 'utf8')}\nMore.\n`);
  Object.assign(lesson, { file });
  expect(listRecapLessons(outline, progress, at(4)).sort()).toEqual([picked, otherId].sort());
});
