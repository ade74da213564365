import { components, type LessonHead } from '../../content/index.ts';
import {
  type CoursePath,
  coursePath,
  type Exercise,
  type MilestoneDefinition,
} from '../../exercises/index.ts';
import { t } from '../../text/messages.ts';
import { listAssignedItems } from './assigned-items.ts';
import { addToCorePath, addToMilestone, type Section } from './custom-exercises.ts';
import {
  type ExerciseItem,
  itemsOf,
  type LessonItem,
  type Outline,
  type OutlineComponent,
} from './outline.ts';

/** Groups the lessons and exercises by component, and into the milestones of `path`. */
export function buildOutline(
  lessons: readonly LessonHead[],
  exercises: readonly Exercise[],
  path: CoursePath = coursePath,
): Outline {
  const course = { components: groupByComponent(lessons, exercises) };
  const resolve = (definitions: readonly MilestoneDefinition[]): Section[] =>
    definitions
      .map((definition) => ({
        id: definition.exercises.at(-1)!,
        name: definition.name ?? definition.exercises.at(-1)!,
        title: t(definition.title),
        summary: t(definition.summary),
        goal: definition.goal,
        checkpointMinutes: definition.checkpointMinutes,
        items: listAssignedItems(course, definition),
      }))
      .filter(({ id }) => exercises.some((exercise) => exercise.id === id));
  const items = itemsOf(course);
  const core = addToCorePath(resolve(path.core), items);
  const later = resolve(path.later).map((section) => addToMilestone(section, items));
  const milestones = [...core, ...later]
    .filter((section) => section.items.length > 0)
    .map((section, index) => ({
      ...section,
      number: index + 1,
      heart: index < core.length,
    }));
  return { ...course, milestones, isOnLinux: process.platform === 'linux' };
}

/**
 * Orders the course: each lesson, then the exercises of the same component that refer to it. An
 * exercise whose lesson is in another component, like the warm-up, goes at the end of its own
 * component. Empty components are omitted.
 */
function groupByComponent(
  lessons: readonly LessonHead[],
  exercises: readonly Exercise[],
): OutlineComponent[] {
  const componentByLesson = new Map(lessons.map(({ id, component }) => [id, component]));
  const inOrder = [...exercises].sort((a, b) => a.order - b.order);
  const corePathLessons = new Set(
    exercises.filter(({ heart }) => heart).map(({ lesson }) => lesson),
  );
  const outlineComponents = components.map(({ id, title }) => ({
    id,
    title,
    items: [
      ...lessons
        .filter(({ component }) => component === id)
        .flatMap((lesson) => [
          lessonItem(lesson, corePathLessons.has(lesson.id)),
          ...itemsFor(lesson, inOrder),
        ]),
      ...inOrder
        .filter(({ component, lesson }) => component === id && componentByLesson.get(lesson) !== id)
        .map(exerciseItem),
    ],
  }));
  return outlineComponents.filter(({ items }) => items.length > 0);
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
