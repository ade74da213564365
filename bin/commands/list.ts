import { ansiPaint, courseRoot, plainPaint } from '../../grader/index.ts';
import {
  courseOutline,
  exerciseProgress,
  followAssignment,
  isDone,
  lastVerdict,
  listLeft,
  maxPoints,
  nextItem,
  noProgress,
  type Outline,
  type OutlineItem,
  openProgress,
  type Progress,
  scoreAssignment,
  showsAll,
  tryFindWorkspace,
  type VerdictOf,
} from '../../learner/index.ts';
import { getCurrentLanguage } from '../choose-language.ts';
import { printColored, printJson, shouldUseColor } from '../terminal.ts';
import { outlineText } from './outline-text.ts';

interface ListOptions {
  readonly all?: boolean;
  readonly json?: boolean;
  readonly workspace?: string;
}

/** Prints the course in order with the learner's progress; without a workspace nothing is done yet. */
export async function list({ all, json, workspace }: ListOptions): Promise<void> {
  const course = await courseOutline(courseRoot, json ? undefined : getCurrentLanguage(workspace));
  const found = tryFindWorkspace({ from: process.cwd(), flag: workspace });
  const { outline } = found ? await followAssignment(course, found.dir) : course;
  const verdictOf: VerdictOf = (id) => (found ? lastVerdict(found, id) : null);
  const progress = found ? openProgress(found).read() : noProgress;
  if (json)
    return printJson({
      ...describeOutline(outline, progress),
      ...describeAssignment(outline, progress, verdictOf),
    });
  // A pipe gets everything, so that grep finds each lesson and exercise.
  const isWhole = all || !process.stdout.isTTY || showsAll(outline, progress);
  if (course.wording) printColored(`${course.wording.notice}\n\n`);
  printColored(
    outlineText(outline, progress, isWhole, shouldUseColor() ? ansiPaint : plainPaint, verdictOf),
  );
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

function describeAssignment(
  { assignment }: Outline,
  progress: Progress,
  verdictOf: VerdictOf,
): object {
  if (!assignment) return {};
  const { title, dueMs, goals = [] } = assignment;
  const { earned: points, worth: maxPoints } = scoreAssignment(assignment, verdictOf);
  const due = dueMs === null ? null : new Date(dueMs).toISOString();
  const left = listLeft(assignment, progress).map(({ kind, id }) => ({ kind, id }));
  return { assignment: { title, due, points, maxPoints, left, goals } };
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
