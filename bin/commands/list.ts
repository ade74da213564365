import { ansiPaint, courseRoot, plainPaint } from '../../grader/index.ts';
import { courseOutline } from '../content/course-outline.ts';
import { isDone, maxPoints, nextItem, type Outline, type OutlineItem } from '../content/outline.ts';
import { showsAll } from '../content/way-at-hand.ts';
import { openProgress } from '../learner/progress/progress.ts';
import { exerciseProgress, noProgress, type Progress } from '../learner/progress/progress-state.ts';
import { tryFindWorkspace } from '../learner/workspace.ts';
import { printJson, printPainted, wantsColor } from '../terminal.ts';
import { outlineText } from './outline-text.ts';

interface ListOptions {
  readonly all?: boolean;
  readonly json?: boolean;
  readonly workspace?: string;
}

/** Prints the course in order with the learner's progress; without a workspace nothing is done yet. */
export async function list({ all, json, workspace }: ListOptions): Promise<void> {
  const { outline } = await courseOutline(courseRoot);
  const found = tryFindWorkspace({ from: process.cwd(), flag: workspace });
  const progress = found ? openProgress(found).read() : noProgress;
  if (json) return printJson(describeOutline(outline, progress));
  // A pipe gets everything, so that grep finds each lesson and exercise.
  const isWhole = all || !process.stdout.isTTY || showsAll(outline, progress);
  printPainted(outlineText(outline, progress, isWhole, wantsColor() ? ansiPaint : plainPaint));
}

function describeOutline(outline: Outline, progress: Progress): object {
  const items = outline.components.flatMap((component) => component.items);
  return {
    components: outline.components.map(({ id, title }) => ({ id, title })),
    lessons: items.flatMap((item) =>
      item.kind === 'lesson' ? [describeLesson(item, progress)] : [],
    ),
    exercises: items.flatMap((item) =>
      item.kind === 'exercise' ? [describeExercise(item, progress)] : [],
    ),
    next: nextItem(outline, progress)?.id ?? null,
  };
}

function describeLesson(
  item: Extract<OutlineItem, { kind: 'lesson' }>,
  progress: Progress,
): object {
  const { title, minutes } = item.lesson;
  return { id: item.id, title, minutes, heart: item.heart, read: isDone(item, progress) };
}

function describeExercise(
  { id, heart, exercise }: Extract<OutlineItem, { kind: 'exercise' }>,
  progress: Progress,
): object {
  const { status, points } = exerciseProgress(progress, id);
  const { title, lesson } = exercise;
  return { id, title, lesson, heart, status, points, maxPoints: maxPoints(exercise) };
}
