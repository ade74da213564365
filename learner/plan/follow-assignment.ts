import { existsSync } from 'node:fs';
import { join } from 'node:path';
import {
  type Assignment,
  ClassInputError,
  readAssignment,
  readAssignmentFile,
} from '../../classroom/index.ts';
import { listAssignedItems } from '../outline/assigned-items.ts';
import type { CourseOutline } from '../outline/course-outline.ts';
import type { Outline } from '../outline/outline.ts';
import { words } from './wording.ts';

/** Name of the assignment that a learner has put into the workspace. */
export const usualAssignment = 'assignment.json';

/** For so long after its deadline, an assignment that names no closing day still leads the way. */
const daysForLateWork = 7;
const dayMs = 24 * 3_600_000;

/** The course with the assignment of the workspace in `dir`. If that cannot be read, the outline only tells so. */
export async function followAssignment(course: CourseOutline, dir: string): Promise<CourseOutline> {
  const path = join(dir, usualAssignment);
  if (!existsSync(path)) return course;
  try {
    const assignment = await readAssignment(readAssignmentFile(path), course.catalog);
    return { ...course, outline: assign(course.outline, assignment, Date.now()) };
  } catch (error) {
    if (!(error instanceof ClassInputError)) throw error;
    const assignmentError = words.broken(error.message.replace(`${path}: `, ''));
    return { ...course, outline: { ...course.outline, assignmentError } };
  }
}

/** An outline that has this assignment, as it stands at this time. */
export function assign(outline: Outline, assignment: Assignment, nowMs: number): Outline {
  const { lessons = [], dueMs, late } = assignment;
  const exercises = assignment.exercises.map(({ exercise }) => exercise.id);
  const items = listAssignedItems(outline, { lessons, exercises });
  const lateDays = dueMs === null ? 0 : (nowMs - dueMs) / dayMs;
  const isActive = items.length > 0 && lateDays <= (late?.closesAfterDays ?? daysForLateWork);
  return { ...outline, assignment: { ...assignment, items, isActive, isPastDue: lateDays > 0 } };
}
