import { existsSync } from 'node:fs';
import { join } from 'node:path';
import {
  type Assignment,
  ClassInputError,
  readAssignment,
  readAssignmentFile,
} from '../../classroom/index.ts';
import { t } from '../../text/messages.ts';
import { listAssignedItems } from '../outline/assigned-items.ts';
import type { CourseOutline } from '../outline/course-outline.ts';
import type { Outline } from '../outline/outline.ts';

/** The name of the assignment file in a learner's workspace. */
export const assignmentFileName = 'assignment.json';

/** How long an assignment stays active after its deadline if it doesn't set `closesAfterDays`. */
const defaultLateDays = 7;
const dayMs = 24 * 3_600_000;

/**
 * Adds the assignment of the workspace in `dir` to the outline. If the file is invalid, sets
 * `assignmentError` instead.
 */
export async function followAssignment(course: CourseOutline, dir: string): Promise<CourseOutline> {
  const path = join(dir, assignmentFileName);
  if (!existsSync(path)) return course;
  try {
    const assignment = await readAssignment(readAssignmentFile(path), course.catalog);
    return { ...course, outline: withAssignment(course.outline, assignment, Date.now()) };
  } catch (error) {
    if (!(error instanceof ClassInputError)) throw error;
    const assignmentError = t(
      "Can't use assignment.json. Ask your teacher for a new copy. The problem: {problem}",
      { problem: error.message.replace(`${path}: `, '') },
    );
    return { ...course, outline: { ...course.outline, assignmentError } };
  }
}

/** Returns the outline with the assignment resolved as of `nowMs`. */
export function withAssignment(outline: Outline, assignment: Assignment, nowMs: number): Outline {
  const { lessons = [], dueMs, late } = assignment;
  const exercises = assignment.exercises.map(({ exercise }) => exercise.id);
  const items = listAssignedItems(outline, { lessons, exercises });
  const lateDays = dueMs === null ? 0 : (nowMs - dueMs) / dayMs;
  const isActive = items.length > 0 && lateDays <= (late?.closesAfterDays ?? defaultLateDays);
  return { ...outline, assignment: { ...assignment, items, isActive, isPastDue: lateDays > 0 } };
}
