import { join } from 'node:path';
import type { Assignment } from '../../classroom/index.ts';
import { finalProject } from '../../exercises/index.ts';
import { joinItems, t } from '../../text/messages.ts';
import { mirrorAssignments } from '../mirror/sync-mirror.ts';
import { listAssignedItems } from '../outline/assigned-items.ts';
import type { CourseOutline } from '../outline/course-outline.ts';
import type { Outline, OutlineItem } from '../outline/outline.ts';
import { listRequiredExercises, separateProject } from './assignment-status.ts';
import { findAssignments } from './find-assignment.ts';

/** How long an assignment stays active after its deadline if it doesn't set `closesAfterDays`. */
const defaultLateDays = 7;
const dayMs = 24 * 3_600_000;

/**
 * Adds the assignment of the workspace in `dir` to the outline, with notes about any assignment
 * files that aren't followed. Mirrors the files too, because this is where a new one is first seen.
 */
export async function followAssignment(course: CourseOutline, dir: string): Promise<CourseOutline> {
  const nowMs = Date.now();
  const { names, valid, chosen, invalid } = await findAssignments(dir, course.catalog, nowMs);
  mirrorAssignments(dir, names);
  if (names.length === 0) return course;
  const errors = invalid.map(({ name, error }) =>
    t("Can't use {file}. Ask your teacher for a new copy. The problem: {problem}", {
      file: name,
      problem: error.message.replace(`${join(dir, name)}: `, ''),
    }),
  );
  const others = joinItems(names.filter((name) => name !== chosen?.name));
  const overdue = valid
    .filter((file) => file !== chosen)
    .map(({ name, assignment }) => ({
      file: name,
      assignment: withAssignment(course.outline, assignment, nowMs).assignment!,
    }))
    .filter(({ assignment }) => assignment.isPastDue && assignment.isActive);
  const outline: Outline = {
    ...(chosen ? withAssignment(course.outline, chosen.assignment, nowMs) : course.outline),
    ...(overdue.length > 0 && { overdue }),
    ...(errors.length > 0 && { assignmentError: errors.join('\n') }),
    ...(chosen &&
      others && {
        assignmentChoice: t('Following {file}, not {others}.', { file: chosen.name, others }),
      }),
  };
  return { ...course, outline };
}

/** Returns the outline with the assignment resolved as of `nowMs`. */
export function withAssignment(outline: Outline, file: Assignment, nowMs: number): Outline {
  const assignment = separateProject(file);
  const { goals = [], dueMs, late, projectPoints } = assignment;
  const projectLessons = projectPoints === undefined ? [] : [finalProject.lesson];
  const lessons = [...(assignment.lessons ?? []), ...projectLessons];
  const listItems = (exercises: Assignment['exercises']): OutlineItem[] =>
    listAssignedItems(outline, {
      lessons,
      exercises: exercises.map(({ exercise }) => exercise.id),
    });
  const items = listItems(assignment.exercises);
  const required = listItems(listRequiredExercises(file));
  const lateDays = dueMs === null ? 0 : (nowMs - dueMs) / dayMs;
  const hasWork = items.length + goals.length > 0;
  const isActive = hasWork && lateDays <= (late?.closesAfterDays ?? defaultLateDays);
  const isPastDue = lateDays > 0;
  return { ...outline, assignment: { ...assignment, items, required, isActive, isPastDue } };
}
