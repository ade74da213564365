import type { Assignment } from '../../classroom/index.ts';
import type { Lesson, LessonHead } from '../../content/index.ts';
import { getComponentIndex, warmUpId } from '../../content/index.ts';
import {
  type Exercise,
  finalProject,
  primerId,
  realApiserverLessonId,
  type SimulationOwner,
  storyId,
} from '../../exercises/index.ts';
import { sum } from '../../platform/index.ts';
import { isSkipped, type StepRef } from '../progress/decisions.ts';
import { exerciseProgress, isPassing } from '../progress/exercise-progress.ts';
import { isRead, lessonProgress, type Progress } from '../progress/progress-state.ts';

/** The course's lessons and exercises, grouped in two ways. */
export interface Outline {
  /** Every item, by Kubernetes component. */
  readonly components: readonly OutlineComponent[];
  /** The path through the course: the core path's milestones, and then the later ones. */
  readonly milestones: readonly Milestone[];
  /** Whether this computer can run the real kube-apiserver. If not, Next passes over its lesson. */
  readonly isOnLinux?: boolean;
  /** The teacher's assignment. Absent if the workspace has no assignment.json. */
  readonly assignment?: ResolvedAssignment | undefined;
  /** The other assignments that are past due but still open, by file name. */
  readonly overdue?: readonly { readonly file: string; readonly assignment: ResolvedAssignment }[];
  /** Says which file is followed, if the workspace has several assignments. */
  readonly assignmentChoice?: string;
  /** Explains why assignment files are invalid. Another one may still be followed. */
  readonly assignmentError?: string;
}

/** An assignment, resolved against the outline and the current date. */
export interface ResolvedAssignment extends Assignment {
  /** What the final project is worth, if it's assigned. It isn't among the `exercises`. */
  readonly projectPoints?: number | undefined;
  /** Its lessons and exercises in working order. */
  readonly items: readonly OutlineItem[];
  /** The same, without the bonus exercises and the lessons that only they need. */
  readonly required: readonly OutlineItem[];
  /** Whether "Next" follows this assignment. False once it's too late to submit. */
  readonly isActive: boolean;
  readonly isPastDue: boolean;
}

export interface OutlineComponent {
  readonly id: string;
  readonly title: string;
  readonly items: readonly OutlineItem[];
}

/** A section of the path that ends with something working, and a checkpoint that uses it. */
export interface Milestone {
  /** Its 1-based position, which changes when a milestone is inserted before it. */
  readonly number: number;
  /** What teachers call it in a plan, which never changes. */
  readonly name: string;
  /** The id of its last exercise, which also identifies its checkpoint. */
  readonly id: string;
  readonly title: string;
  /** What the learner can do by the end. A custom exercise's milestone has none. */
  readonly summary?: string;
  /** The name of its checkpoint's goal. */
  readonly goal: string;
  readonly checkpointMinutes?: number | undefined;
  /** Whether it's on the core path. */
  readonly heart: boolean;
  readonly items: readonly OutlineItem[];
}

export type ItemRef = Pick<OutlineItem, 'kind' | 'id'>;

export type OutlineItem = LessonItem | ExerciseItem;

export interface LessonItem {
  readonly kind: 'lesson';
  readonly id: string;
  /** Whether the lesson is on the core path, which it is if any of its exercises is. */
  readonly heart: boolean;
  readonly lesson: LessonHead;
}

export interface ExerciseItem {
  readonly kind: 'exercise';
  readonly id: string;
  /** Whether the exercise is on the core path. */
  readonly heart: boolean;
  readonly exercise: Exercise;
}

export function titleOf(item: OutlineItem): string {
  return item.kind === 'lesson' ? item.lesson.title : item.exercise.title;
}

export function minutesOf(item: OutlineItem): number {
  return item.kind === 'lesson' ? item.lesson.minutes : item.exercise.minutes;
}

/** Returns every item of the course, in the order of the components. */
export function itemsOf(outline: Pick<Outline, 'components'>): OutlineItem[] {
  return outline.components.flatMap(({ items }) => items);
}

/** Returns every item except the primer, in the order of the path. */
export function getFullPath(outline: Outline): OutlineItem[] {
  const later = listLaterMilestones(outline).flatMap(({ items }) => items);
  return [
    ...getCorePath(outline),
    ...getRealApiserverLessons(outline),
    ...later,
    ...getProjectLessons(outline),
    ...getEpilogue(outline),
  ];
}

/** Finding the next step asks for the core path a dozen times, and an outline never changes. */
const corePaths = new WeakMap<Outline, readonly OutlineItem[]>();

/** Returns the items marked ★, in the order of their milestones. */
export function getCorePath(outline: Outline): readonly OutlineItem[] {
  const known = corePaths.get(outline);
  if (known) return known;
  const ordered = new Set([
    ...outline.milestones.flatMap(({ items }) => items),
    ...itemsOf(outline),
  ]);
  const path = [...ordered].filter(({ heart }) => heart);
  corePaths.set(outline, path);
  return path;
}

/** Returns what follows the core path's finale. */
export function getRealApiserverLessons(outline: Outline): OutlineItem[] {
  return itemsOf(outline).filter((item) =>
    isSameItem(item, { kind: 'lesson', id: realApiserverLessonId }),
  );
}

/** Returns what to read before the final project. */
export function getProjectLessons(outline: Outline): OutlineItem[] {
  return itemsOf(outline).filter(({ kind, id }) => kind === 'lesson' && id === finalProject.lesson);
}

/** Returns the items that follow the final project. */
export function getEpilogue(outline: Outline): OutlineItem[] {
  const placed = new Set(outline.milestones.flatMap(({ items }) => items));
  return itemsOf(outline).filter(
    (item) =>
      !item.heart &&
      !placed.has(item) &&
      ![primerId, realApiserverLessonId, finalProject.lesson].includes(item.id),
  );
}

export function listCoreMilestones({ milestones }: Outline): Milestone[] {
  return milestones.filter(({ heart }) => heart);
}

export function listLaterMilestones({ milestones }: Outline): Milestone[] {
  return milestones.filter(({ heart }) => !heart);
}

/** Returns the recommended order: the assignment, then the path. */
export function getRecommendedOrder(outline: Outline): OutlineItem[] {
  return [...new Set([...getAssignedPath(outline), ...getFullPath(outline)])];
}

/** Returns the items of the active assignment, or an empty array if there is none. */
export function getAssignedPath({ assignment }: Outline): readonly OutlineItem[] {
  return assignment?.isActive ? assignment.items : [];
}

/** Returns what an assignment still requires. */
export function listUnfinished(
  { required }: ResolvedAssignment,
  progress: Progress,
): OutlineItem[] {
  return required.filter((item) => !isDone(item, progress));
}

/** Returns whether the assignment offers this exercise without requiring it. */
export function isBonus({ assignment }: Outline, id: string): boolean {
  const isIt = (item: OutlineItem): boolean => isExercise(item) && item.id === id;
  if (!assignment) return false;
  return assignment.items.some(isIt) && !assignment.required.some(isIt);
}

/** Returns the items that build the cluster, which is the full path except the warm-up. */
export function clusterItems(outline: Outline): OutlineItem[] {
  const components = outline.components.filter(({ id }) => id !== warmUpId);
  return itemsOf({ components }).filter(({ id }) => id !== primerId);
}

export function maxPoints({ points }: Pick<Exercise, 'points'>): number {
  return sum(Object.values(points));
}

/** Finds exercises that refer to an unknown lesson or component, which is an authoring error. */
export function findOrphanedExercises(
  lessons: readonly LessonHead[],
  exercises: readonly Exercise[],
): Exercise[] {
  return exercises.filter(
    ({ component, lesson }) =>
      getComponentIndex(component) < 0 || !lessons.some(({ id }) => id === lesson),
  );
}

/** Finds simulations that a lesson refers to but that don't exist, which is an authoring error. */
export function findUnknownSimulations(
  lessons: readonly Lesson[],
  exercises: readonly Exercise[],
  lessonSimulations: readonly SimulationOwner[] = [],
): { readonly lesson: Lesson; readonly name: string }[] {
  const known = new Set([
    storyId,
    ...lessonSimulations.map(({ id }) => id),
    ...exercises.flatMap(({ simulation }) => simulation ?? []),
  ]);
  return lessons.flatMap((lesson) =>
    lesson.blocks.flatMap((block) =>
      block.type === 'simulation' && !known.has(block.name) ? [{ lesson, name: block.name }] : [],
    ),
  );
}

/** Returns whether a lesson has been read, or an exercise passes with the files as they are now. */
export function isDone(item: OutlineItem, progress: Progress): boolean {
  return item.kind === 'lesson' ? isRead(progress, item.id) : isPassing(progress, item.id);
}

/** Returns whether the learner has skipped an item, and hasn't finished it since. */
export function isLeftSkipped(item: OutlineItem, progress: Progress): boolean {
  const hasFinished = getDoneAt(item, progress) !== undefined;
  return !hasFinished && isSkipped(progress, item);
}

export function isExercise(item: OutlineItem): item is ExerciseItem {
  return item.kind === 'exercise';
}

export function isSameItem(item: StepRef, other: StepRef | null | undefined): boolean {
  return item.kind === other?.kind && item.id === other.id;
}

/** Returns when a lesson was read or an exercise first passed, if it has been. */
function getDoneAt({ kind, id }: ItemRef, progress: Progress): number | undefined {
  return kind === 'lesson'
    ? lessonProgress(progress, id).readAt
    : exerciseProgress(progress, id).firstPassedAt;
}

/** Lists the items that are done, in the order in which the learner finished them. */
export function listDone(items: readonly OutlineItem[], progress: Progress): OutlineItem[] {
  const doneAt = (item: OutlineItem): number => getDoneAt(item, progress) ?? 0;
  return items.filter((item) => isDone(item, progress)).sort((a, b) => doneAt(a) - doneAt(b));
}
