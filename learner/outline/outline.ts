import type { Assignment } from '../../classroom/index.ts';
import { storyId } from '../../cluster/index.ts';
import type { Lesson, LessonHead } from '../../content/index.ts';
import { components, getComponentIndex, warmUpId } from '../../content/index.ts';
import type { Exercise } from '../../exercises/index.ts';
import { sum } from '../../platform/index.ts';
import { exerciseProgress, hasPassed, isRead, type Progress } from '../progress/progress-state.ts';

/** The whole course in teaching order. */
export interface Outline {
  readonly components: readonly OutlineComponent[];
  /** What the learner's teacher asks for; absent without an assignment.json in the workspace. */
  readonly assignment?: Assigned;
  /** Why that file cannot be used. */
  readonly assignmentTrouble?: string;
}

/** An assignment as a learner follows it. */
export interface Assigned extends Assignment {
  /** Its lessons and exercises in the order of work. */
  readonly items: readonly OutlineItem[];
  /** Does "Next" follow it? Not once it is too late to hand it in. */
  readonly leads: boolean;
  readonly isPastDue: boolean;
}

export interface OutlineComponent {
  readonly id: string;
  readonly title: string;
  readonly items: readonly OutlineItem[];
}

export type OutlineItem = LessonItem | ExerciseItem;

export interface LessonItem {
  readonly kind: 'lesson';
  readonly id: string;
  /** Is it on the core path? It is if one of its exercises is. */
  readonly heart: boolean;
  readonly lesson: LessonHead;
}

export interface ExerciseItem {
  readonly kind: 'exercise';
  readonly id: string;
  /** Is it on the core path? */
  readonly heart: boolean;
  readonly exercise: Exercise;
}

/**
 * Puts lessons and exercises in one order: each lesson, then the exercises of its component that name it. An exercise whose
 * lesson is elsewhere, as the warm-up's, stands at the end of its own component. Empty components are left out.
 */
export function buildOutline(
  lessons: readonly LessonHead[],
  exercises: readonly Exercise[],
): Outline {
  const home = new Map(lessons.map(({ id, component }) => [id, component]));
  const inOrder = [...exercises].sort((a, b) => a.order - b.order);
  const inHeart = new Set(exercises.filter(({ heart }) => heart).map(({ lesson }) => lesson));
  const parts = components.map(({ id, title }) => ({
    id,
    title,
    items: [
      ...lessons
        .filter(({ component }) => component === id)
        .flatMap((lesson) => [
          lessonItem(lesson, inHeart.has(lesson.id)),
          ...itemsFor(lesson, inOrder),
        ]),
      ...inOrder
        .filter(({ component, lesson }) => component === id && home.get(lesson) !== id)
        .map(exerciseItem),
    ],
  }));
  return { components: parts.filter(({ items }) => items.length > 0) };
}

export function titleOf(item: OutlineItem): string {
  return item.kind === 'lesson' ? item.lesson.title : item.exercise.title;
}

export function minutesOf(item: OutlineItem): number {
  return item.kind === 'lesson' ? item.lesson.minutes : item.exercise.minutes;
}

/** Every item of the course, in order. */
export function itemsOf(outline: Outline): OutlineItem[] {
  return outline.components.flatMap(({ items }) => items);
}

/** The items with a ★, in their own order: by `heartOrder`, and a lesson at the place of its first exercise. */
export function shortWay(outline: Outline): OutlineItem[] {
  const items = itemsOf(outline).filter(({ heart }) => heart);
  const exercises = items.filter(isExercise).map(({ exercise }) => exercise);
  const placeOf = ({ kind, id }: OutlineItem): number =>
    Math.min(
      ...exercises
        .filter((exercise) => (kind === 'lesson' ? exercise.lesson : exercise.id) === id)
        .map(({ heartOrder }) => heartOrder ?? Number.MAX_SAFE_INTEGER),
    );
  return items.sort((a, b) => placeOf(a) - placeOf(b));
}

/** Every item in the order in which the course offers them: an assignment, then the core path, then the rest. */
export function wayThrough(outline: Outline): OutlineItem[] {
  return [...new Set([...assignedWay(outline), ...shortWay(outline), ...itemsOf(outline)])];
}

/** The items of the assignment that leads the way; none without one. */
export function assignedWay({ assignment }: Outline): readonly OutlineItem[] {
  return assignment?.leads ? assignment.items : [];
}

/** What is still to do of an assignment. A class grades the file as it is now, so an earlier pass is not enough. */
export function listLeft({ items }: Assigned, progress: Progress): OutlineItem[] {
  return items.filter(({ kind, id }) =>
    kind === 'lesson' ? !isRead(progress, id) : exerciseProgress(progress, id).status !== 'passed',
  );
}

/** The items that the cluster is built with: all but the warm-up. */
export function clusterItems(outline: Outline): OutlineItem[] {
  return outline.components.flatMap(({ id, items }) => (id === warmUpId ? [] : items));
}

/** All points that an exercise can give. */
export function maxPoints({ points }: Pick<Exercise, 'points'>): number {
  return sum(Object.values(points));
}

/** Exercises that name a lesson, or stand in a component, that is not there: an author's mistake. */
export function strayExercises(
  lessons: readonly LessonHead[],
  exercises: readonly Exercise[],
): Exercise[] {
  return exercises.filter(
    ({ component, lesson }) =>
      getComponentIndex(component) < 0 || !lessons.some(({ id }) => id === lesson),
  );
}

/** Simulations that a lesson names and neither an exercise nor the course itself has: an author's mistake. */
export function straySimulations(
  lessons: readonly Lesson[],
  exercises: readonly Exercise[],
): { readonly lesson: Lesson; readonly name: string }[] {
  const known = new Set([storyId, ...exercises.flatMap(({ simulation }) => simulation ?? [])]);
  return lessons.flatMap((lesson) =>
    lesson.blocks.flatMap((block) =>
      block.type === 'simulation' && !known.has(block.name) ? [{ lesson, name: block.name }] : [],
    ),
  );
}

/** Is there nothing more to do about it? A lesson read, an exercise passed at least once. */
export function isDone(item: OutlineItem, progress: Progress): boolean {
  return item.kind === 'lesson' ? isRead(progress, item.id) : hasPassed(progress, item.id);
}

/**
 * What to do next. What is left of an assignment comes before all else, from the current item on.
 *
 * Otherwise, something that was begun comes first: the current item or, after a lesson, its exercise. Then comes the
 * core path, then the rest, each from the current item on and from its start again behind its end. Undefined when all is done.
 *
 * The current item is what the learner last worked on: a lesson that was read to its end, or an exercise whose file was edited
 * or graded. Something that was only opened, for example from the search, does not become current.
 */
export function nextItem(outline: Outline, progress: Progress): OutlineItem | undefined {
  return listAssignedNext(outline, progress)[0] ?? chooseNext(wayThrough(outline), progress);
}

/** The exercise that a command without a name means: chosen as `nextItem` is, lessons left out. One that is in work stays meant. */
export function currentExercise(outline: Outline, progress: Progress): Exercise | undefined {
  const own = chooseNext(wayThrough(outline), progress, isExercise);
  if (own && progress.current?.kind === 'exercise' && isBegun(own, progress.current))
    return own.exercise;
  return (listAssignedNext(outline, progress).find(isExercise) ?? own)?.exercise;
}

function listAssignedNext({ assignment }: Outline, progress: Progress): OutlineItem[] {
  if (!assignment?.leads) return [];
  const left = listLeft(assignment, progress);
  return fromCurrent(assignment.items, progress.current).filter((item) => left.includes(item));
}

function chooseNext<Item extends OutlineItem = OutlineItem>(
  way: readonly OutlineItem[],
  progress: Progress,
  isWanted: (item: OutlineItem) => item is Item = (item): item is Item => true,
): Item | undefined {
  const { current } = progress;
  const open = fromCurrent(way, current)
    .filter(isWanted)
    .filter((item) => !isDone(item, progress));
  const [first] = open;
  if (first && isBegun(first, current)) return first;
  return open.find(({ heart }) => heart) ?? first;
}

function isExercise(item: OutlineItem): item is ExerciseItem {
  return item.kind === 'exercise';
}

function isBegun(item: OutlineItem, current: Progress['current']): boolean {
  if (item.kind === current?.kind) return item.id === current.id;
  return item.kind === 'exercise' && item.exercise.lesson === current?.id;
}

function fromCurrent(items: readonly OutlineItem[], current: Progress['current']): OutlineItem[] {
  const found = items.findIndex(({ kind, id }) => kind === current?.kind && id === current.id);
  const start = Math.max(0, found);
  return [...items.slice(start), ...items.slice(0, start)];
}

function lessonItem(lesson: LessonHead, heart: boolean): LessonItem {
  return { kind: 'lesson', id: lesson.id, heart, lesson };
}

function exerciseItem(exercise: Exercise): ExerciseItem {
  return { kind: 'exercise', id: exercise.id, heart: exercise.heart, exercise };
}

function itemsFor({ id, component }: LessonHead, exercises: readonly Exercise[]): ExerciseItem[] {
  return exercises
    .filter((exercise) => exercise.lesson === id && exercise.component === component)
    .map(exerciseItem);
}
