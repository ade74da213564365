import { expect, it } from 'vitest';
import { courseRoot } from '../../grader/course-root.ts';
import { getCourseLessons } from '../../test/support/course-lessons.ts';
import { readCourseOutline } from './course-outline.ts';
import { getCorePath } from './outline.ts';

const corePath = getCorePath((await readCourseOutline(courseRoot)).outline);
const lessons = getCourseLessons().filter((lesson) =>
  corePath.some(({ kind, id }) => kind === 'lesson' && id === lesson.id),
);

it.each(lessons)(
  '$id has a simulation in its first two sections, before any commands',
  ({ body }) => {
    const opening = body.split(/^## /m).slice(0, 3).join('');
    expect(opening.match(/^```(simulation|try)$/m)?.[1]).toBe('simulation');
  },
);
